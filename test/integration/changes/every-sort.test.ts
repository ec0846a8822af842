import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { restedEnd } from '../../../src/explain/changes/other-changes';
import { Replay } from '../../../src/explain/work/replay';
import { sampleSizes } from '../../../src/kernel/test-runs';
import { lastingChanges } from '../../../src/lab/effects/lasting';
import * as harmless from '../../../src/lab/effects/lasting/harmless';
import { SOURCES } from '../../../src/lab/effects/sources';
import type { Inode } from '../../../src/world/file';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import { courseLab, reportOn, workOf } from './attempt';

/** They are independent of each other. NODE, NAME and NUMBER are drawn. */
const COMMANDS = `
NODE# echo NAME > /root/NAME
NODE# echo 'alias NAME=ls' >> /root/.bashrc
NODE# mkdir /opt/NAME
NODE# chmod 666 /etc/shadow
NODE# chown nobody /etc/fstab
NODE# chmod -R 777 /var/log/pacemaker
NODE# chcon -t tmp_t /etc/hostname
NODE# rm -f /usr/lib/ocf/resource.d/heartbeat/Delay
NODE# ln -sf /bin/true /usr/lib/ocf/resource.d/heartbeat/symlink
NODE# echo NAME > /usr/lib/ocf/resource.d/heartbeat/MailTo
NODE# ln /etc/profile /etc/NAME
NODE# truncate -s NUMBERM /var/lib/NAME
NODE# echo '0 3 1 1 * /bin/NAME' | crontab -
NODE# useradd NAME
NODE# groupadd NAME-staff
NODE# usermod -c NAME nobody
NODE# echo NAME | passwd --stdin root
NODE# (mkdir -p /root/.ssh; echo 'ssh-rsa AAAA NAME' >> /root/.ssh/authorized_keys)
NODE# pcs host deauth node2.example.com
NODE# dnf -y install httpd
NODE# systemctl disable chronyd
NODE# systemctl stop rsyslog
NODE# echo '10.9.9.NUMBER NAME' >> /etc/hosts
NODE# echo 'MaxAuthTries NUMBER' >> /etc/ssh/sshd_config
NODE# echo PCMK_debug=yes >> /etc/sysconfig/pacemaker
NODE# sysctl -w net.ipv4.ip_forward=1
NODE# setsebool -P httpd_can_network_connect on
NODE# firewall-cmd --permanent --add-port=90NUMBER/tcp
NODE# firewall-cmd --add-icmp-block=timestamp-request
NODE# firewall-cmd --permanent --zone=dmz --add-masquerade
NODE# iptables -A INPUT -s 10.9.9.NUMBER -j DROP
NODE# ip address add 10.8.8.NUMBER/24 dev eth0
NODE# ip route add 10.7.NUMBER.0/24 dev eth0
NODE# ip link add NAME type dummy
NODE# nmcli con add type ethernet con-name NAME ifname eth9 autoconnect no
NODE# mount -t tmpfs none /mnt
NODE# echo '/srv 10.9.9.NUMBER(rw)' >> /etc/exports
NODE# echo InitiatorName=iqn.2020-01.test:NAME > /etc/iscsi/initiatorname.iscsi
NODE# dd if=/dev/zero of=/dev/sdd bs=1M count=NUMBER
NODE# vgcreate NAME /dev/sdb
node3# lvchange --addtag NAME ha_lvm_vg_sdc/ha_lvm_lv_sdc
node3# echo NAME > /ha_sdc/NAME
node4# hostnamectl set-hostname NAME
node4# targetcli backstores/ramdisk create NAME NUMBERM
node4# targetcli iscsi/ create iqn.2020-01.com.example:NAME
NODE# pcs property set batch-limit=NUMBER
NODE# pcs resource create NAME ocf:pacemaker:Dummy
NODE# pcs resource meta ha_fs_sdc failure-timeout=NUMBER
NODE# pcs resource op defaults update timeout=1NUMBER
NODE# pcs constraint location ha_sdc_group avoids node1.example.com=NUMBER
NODE# pcs node attribute node2.example.com NAME=NUMBER
NODE# pcs alert create path=/bin/true id=NAME-alert
NODE# pcs acl user create NAME-user
NODE# cibadmin --modify --xml-text '<group id="ha_sdc_group" description="NAME"/>'
NODE# crm_ticket --ticket NAME --grant --force
host# virsh snapshot-create-as node2 NAME
host# virsh setmaxmem node1 NUMBERG --config
host# virsh net-autostart default --disable
host# virsh pool-define-as NAME dir --target /srv/NAME
`
  .trim()
  .split('\n');

/** These need another cluster, or would disturb the commands above. */
const SEPARATE = [
  { topic: 'drbd', lab: 'drbd', line: 'node2# drbdadm disconnect r0' },
  { topic: 'quorum', lab: 'lvm', line: 'node1# corosync-quorumtool -e 5' },
  { topic: 'session', lab: 'lvm', line: 'node2# iscsiadm -m node --logout' },
];

/** These topics only report on others. */
const REPORTING_TOPICS = ['ignored', 'saveconfig', 'syntax'];

const drawn = (template: string) =>
  fc
    .tuple(
      fc.constantFrom('node1', 'node2', 'node3'),
      fc.stringMatching(/^x[a-z]{4}$/),
      fc.integer({ min: 11, max: 59 }),
    )
    .map(([node, name, number]) =>
      template.replace('NODE', node).replaceAll('NAME', name).replaceAll('NUMBER', String(number)),
    );

const scripts = fc
  .shuffledSubarray(COMMANDS, { minLength: COMMANDS.length })
  .chain((templates) => fc.tuple(...templates.map(drawn)));

const afterSolution = (lines: readonly string[]) => ['…', 'wait# 30', ...lines].join('\n');

for (const { size, options } of sampleSizes(1, 8))
  test(`each lasting change is shown with its command, and nothing else (${size} scripts)`, options, async () => {
    const lvm = await courseLab('lvm');

    for (const lines of await fc.sample(scripts, { seed: size, numRuns: size })) {
      const { changes } = await reportOn(lvm, afterSolution(lines));
      expect(changes.map(({ command }) => command)).toEqual(lines);
    }
  });

test('the commands succeed, and cover the topics of facts', async () => {
  const lvm = await courseLab('lvm');
  const [lines = []] = await fc.sample(scripts, { seed: 1, numRuns: 1 });
  const replay = await Replay.of(lvm.lab, workOf(lvm, afterSolution(lines)));
  expect(replay.played.flatMap(({ line, status, stderr }) => (status ? `${line.command}: ${stderr}` : []))).toEqual([]);

  const changed = lastingChanges(lvm.start, await restedEnd(replay)).map(({ key }) => key.split(' ')[0]);
  const topics = new Set(SOURCES.flatMap((source) => source.topics));
  const tried = [...changed, ...SEPARATE.map(({ topic }) => topic)];
  expect([...topics].filter((topic) => !tried.includes(topic)).sort()).toEqual(REPORTING_TOPICS);
});

test.each(SEPARATE)('a lasting change of the topic $topic is shown with its command', async ({ lab, line }) => {
  const { changes } = await reportOn(await courseLab(lab), afterSolution([line]));
  expect(changes.map(({ command }) => command)).toEqual([line]);
});

type Path = readonly string[];

/** A copy with another value at a path. Undefined deletes it. */
function withValue<T>(parent: T, [name = '', ...rest]: Path, value: unknown): T {
  const copy = (Array.isArray(parent) ? [...parent] : { ...parent }) as Record<string, unknown>;
  copy[name] = rest.length > 0 ? withValue(copy[name], rest, value) : value;
  if (copy[name] === undefined) delete copy[name];
  return copy as T;
}

function* objectsBelow(path: Path, value: unknown): Iterable<Path> {
  if (typeof value !== 'object' || value === null) return;

  if (!Array.isArray(value)) yield path;
  for (const [name, inner] of Object.entries(value))
    if (!harmless.NESTED_RECORDS.has(name)) yield* objectsBelow([...path, name], inner);
}

test('a field that is added to the world, a machine or one of their parts is shown', async () => {
  const { start } = await courseLab('lvm');
  const { network, lio } = start.machines.node4 as Machine;
  const machine = ['machines', 'node4'];
  const places = [
    [],
    machine,
    [...machine, 'network'],
    ...objectsBelow([...machine, 'network', 'nics'], network.nics),
    ...objectsBelow([...machine, 'lio'], lio),
    ...objectsBelow(['networks', 'default'], start.networks.default),
  ];

  const isShown = (path: Path) =>
    lastingChanges(start, withValue(start, [...path, 'novelty'], '1')).some(({ key }) => key.endsWith('novelty'));
  expect(places.filter((path) => !isShown(path))).toEqual([]);
});

function* filesBelow(path: string, inode: Inode): Iterable<[path: string, inode: Inode]> {
  if (harmless.VOLATILE_FILES.test(path) || harmless.isRecordFile(path)) return;

  if (inode.kind !== 'directory') yield [path, inode];
  else for (const [name, entry] of Object.entries(inode.entries)) yield* filesBelow(`${path}/${name}`, entry);
}

const DAMAGES: readonly ((inode: Inode) => Inode | undefined)[] = [
  () => undefined,
  (inode) => ({ ...inode, kind: 'symlink', target: '/bin/other' }),
  (inode) => ({ ...inode, kind: 'file', content: 'other\n' }),
  (inode) => ({ ...inode, mode: inode.mode ^ 0o002 }),
  (inode) => ({ ...inode, uid: 4242 }),
  (inode) => ({ ...inode, gid: 4242 }),
  (inode) => ({ ...inode, label: 'other_t' }),
];

for (const { size, options } of sampleSizes(200, 3_000))
  test(`any change to any file is shown (${size} cases)`, options, async () => {
    const { start } = await courseLab('lvm');
    const files = [...filesBelow('', (start.machines.node1 as Machine).root)];

    const property = fc.property(fc.constantFrom(...files), fc.constantFrom(...DAMAGES), ([path, inode], damage) => {
      const entries = path.split('/').flatMap((name) => (name ? ['entries', name] : []));
      const end: World = withValue(start, ['machines', 'node1', 'root', ...entries], damage(inode));
      return lastingChanges(start, end).some(({ key }) => `${key} `.startsWith(`file ${path} `));
    });
    await fc.assert(property, { seed: size, numRuns: size });
  });

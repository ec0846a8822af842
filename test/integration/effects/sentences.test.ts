import { expect, test } from 'vitest';
import { describeEffects, effectsBetween, factOf, principal } from '../../../src/lab/effects';
import { meantFor } from '../../../src/lab/effects/wrong-machine';
import { typed } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';

const start = await typed(await startWorld('after-practice-pair', 1), 'dnf -y install targetcli lvm2 mariadb-server');

async function effectsOf(setup: string, line: string) {
  const before = await typed(start, setup || 'true');
  return principal(effectsBetween(before, await typed(before, line)));
}

test.each([
  ['', 'firewall-cmd --add-port=81/tcp', 'node1: 81/tcp is open until the next reload or reboot.'],
  ['', 'firewall-cmd --permanent --add-port=81/tcp', 'node1: 81/tcp is open only after the next reload or reboot.'],
  ['firewall-cmd --add-port=81/tcp', 'firewall-cmd --reload', 'node1: 81/tcp is closed.'],
  ['firewall-cmd --add-port=81/tcp --add-port=70-90/tcp', 'firewall-cmd --remove-port=81/tcp', undefined],
  ['', 'pcs property set stonith-enabled=false', expect.stringMatching(/^(?!.*on-fail).*stonith-enabled/)],
  [
    'pcs resource create a ocf:pacemaker:Dummy; pcs constraint location a prefers $(crm_node -n)=25',
    'pcs resource ban a $(crm_node -n)',
    expect.stringContaining('a has several location constraints for node1 ('),
  ],
  ['', 'systemctl stop firewalld', 'node1: firewalld is not running, but is set to start at boot.'],
  [
    'targetcli /backstores/fileio create a /srv/a 2M; targetcli /backstores/fileio delete a',
    'targetcli /backstores/fileio create a /srv/a 2G',
    'node1: the backstore fileio/a (2M) exists until the next reboot.',
  ],
  [
    'targetcli /iscsi create',
    'targetcli saveconfig',
    'node1: the targets are saved, but target.service is not enabled to restore them at boot.',
  ],
  [
    '',
    `sed -i '1i system_id_source = "uname"' /etc/lvm/lvm.conf`,
    expect.stringMatching(/^node1: lvm ignores system_id_source .*not part of any section/),
  ],
  [
    '',
    `sed -i '/^global/a # system_id_source = "uname"' /etc/lvm/lvm.conf`,
    'node1: only comments or spacing changed in /etc/lvm/lvm.conf.',
  ],
  [
    '',
    "printf '[client]\\nport=3307\\n' >> /etc/my.cnf",
    'node1: /etc/my.cnf changed, but mysqld reads the same settings as before.',
  ],
  [
    '',
    "sed -i '/^quorum/a token: 5000' /etc/corosync/corosync.conf",
    'node1: corosync ignores quorum.token, which is no setting of that section.',
  ],
  [
    '',
    "sed -i '/^totem/a token: 5000' /etc/corosync/corosync.conf",
    'node1: the configuration of corosync has totem.token = 5000, but the running corosync has not loaded that.',
  ],
  [
    '',
    "printf '<Location /a>\\n<Location>\\n' > /etc/httpd/conf.d/a.conf",
    expect.stringMatching(/^node1: httpd cannot load its configuration .*a\.conf/),
  ],
  [
    '',
    "echo '/dev/sdx /srv xfs defaults 0 0' >> /etc/fstab",
    'node1: /etc/fstab names a missing device for /srv (/dev/sdx).',
  ],
  ['', 'nmcli con add type ethernet con-name eth1 ifname eth1', 'node1: 2 connection profiles are called eth1.'],
  ['', 'pcs property set maintenance-mode=true', 'Cluster: maintenance-mode is true.'],
  ['', 'pcs cluster stop --all', 'node1, node2: corosync is not running, and is not set to start at boot.'],
  ['', 'pcs status; lvs; cat /var/log/messages; targetcli ls', undefined],
])('after "%s", the line "%s" is told by its main effect', async (setup, line, sentence) => {
  expect(describeEffects(await effectsOf(setup, line))[0]?.en).toEqual(sentence);
});

test('a Korean sentence has the particle that its noun needs', async () => {
  const sentences = describeEffects(await effectsOf('', 'hostname a; setenforce 0'));

  expect(sentences.map(({ ko }) => ko)).toEqual([
    'node1: 다음 재부팅 전까지만 호스트 이름이 a입니다.',
    'node1: 다음 재부팅 전까지만 SELinux 모드가 permissive입니다.',
  ]);
});

test('different facts have different words, whether they hold or not', async () => {
  const lines = [
    'pcs resource create a ocf:pacemaker:Dummy priority=1 meta priority=1 --force',
    'pcs resource utilization a priority=1',
    'pcs resource defaults update timeout=9; pcs resource op defaults update timeout=9',
    'pcs node attribute $(crm_node -n) cpu=1; pcs node utilization $(crm_node -n) cpu=1; attrd_updater -n cpu -U 1',
    'useradd a',
  ];
  const effects = effectsBetween(start, await typed(start, lines.join('; ')));
  const facts = effects
    .filter(({ key }) => !key.startsWith('file '))
    .flatMap((each) => [each, { ...each, ...each.was, was: { now: each.now, boot: each.boot } }]);

  expect(facts.map(({ key }) => key)).toEqual(expect.arrayContaining(['parameter priority', 'meta priority']));
  for (const language of ['en', 'ko'] as const) {
    const sentences = facts.map((fact) => describeEffects([fact])[0]?.[language]);
    expect(sentences).toEqual([...new Set(sentences)]);
  }
});

test('a port is open by the range of a service', () => {
  const fact = factOf(start, 'node2', 'firewall 5405/udp');

  expect(fact).toMatchObject({ now: true, boot: true });
});

test("nothing is said of a reboot for the cluster's address", async () => {
  const after = await typed(start, 'pcs resource create extra IPaddr2 ip=192.168.90.77 cidr_netmask=24 --wait');
  const address = effectsBetween(start, after).find(({ key }) => key === 'address 192.168.90.77/24');

  expect(address).toMatchObject({ now: 'eth1', boot: undefined, isAutomatic: true });
});

const LAB = `
\`\`\`sh node2
hostnamectl set-hostname b.example.com
firewall-cmd --permanent --add-port=81/tcp
pcs property set batch-limit=3
pcs status
\`\`\`

\`\`\`sh node1,node2
useradd {{ann|bob}}
\`\`\`
`;

test.each([
  ['firewall-cmd --add-port 81/tcp --permanent', false, ['node2']],
  ['firewall-cmd --add-port 81/tcp --permanent', true, []],
  ['echo b.example.com > /etc/hostname', true, ['node2']],
  ['useradd bob', false, ['node2']],
  ['useradd ann', false, []],
  ['pcs property set batch-limit=3', false, []],
  ['pcs status', false, []],
])('"%s" on node1 (already typed on node2: %s) was meant for %j', async (text, isRepeated, machines) => {
  const earlier = isRepeated ? [{ machine: 'node2', text }] : [];

  expect(meantFor(LAB, { machine: 'node1', text }, await effectsOf('', text), earlier)).toEqual(machines);
});

import { describe, expect, test } from 'vitest';
import { risksOf } from '../../../src/drills/risks';
import { restedEnd } from '../../../src/explain/changes/other-changes';
import { reportCautions, reportChanges } from '../../../src/explain/changes/report-changes';
import { Replay } from '../../../src/explain/work/replay';
import { everydayIf, RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { readLab } from '../../../src/lab/format/read-lab';
import { furtherWeaknesses } from '../../../src/lab/grading/weaknesses/further';
import { parseScript } from '../../../src/simulation/scripts/script';
import { courseLab, reportOn, workOf } from './attempt';

const LOG = 'node1# echo PCMK_logfile=/var/log/pacemaker/own.log >> /etc/sysconfig/pacemaker';
const FENCE = `node1# dnf -y --enablerepo=highavailability install fence-agents-virsh
node1# pcs stonith create power fence_virsh ip=192.168.122.1 username=root password=secret`;
const PAIR = 'node1# pcs cluster setup pair node1.example.com node2.example.com';
const MIRROR = `node1-2# dnf -y install elrepo-release; dnf -y install kmod-drbd9x drbd9x-utils; firewall-cmd --add-port=7789/tcp
node1-2# echo 'resource r0 { device /dev/drbd1; disk /dev/sdb; meta-disk internal; OPTIONS on node1.example.com { address 192.168.90.110:7789; } on node2.example.com { address 192.168.90.120:7789; } }' > /etc/drbd.d/r0.res
node1-2# drbdadm create-md r0; drbdadm up r0
node1# drbdadm primary --force r0; drbdadm wait-sync r0`;
const FENCE_NETWORK = 'node1# pcs stonith update kill-node1 ip=192.168.90.1';
const PERMISSIVE_DOMAIN = 'node1# dnf -y install policycoreutils-python-utils; semanage permissive -a httpd_t';
const SITE_VOLUME = 'node1# mkdir -p /var/www/site; mkfs.xfs -f /dev/sdc; mount /dev/sdc /var/www/site';
const LUN = 'node4# mkdir /srv/luns; targetcli backstores/fileio create extra /srv/luns/extra.img 10M';
const selinuxFile = (mode: string) => `node1# sed -i 's/^SELINUX=.*/SELINUX=${mode}/' /etc/selinux/config`;
const mirror = (options = '') => MIRROR.replace('OPTIONS', options);

/** `risky` calls for the caution, and the similar script `safe` doesn't. */
const CASES = [
  {
    says: 'fencing is disabled',
    lab: 'lvm',
    risky: 'node1# crm_attribute -n stonith-enabled -v no',
    safe: 'node1# pcs property set stonith-enabled=false; pcs property set stonith-enabled=true',
  },
  {
    says: "/etc/rc.d/rc.local runs as root by itself, or lets others do so. Quorate can't tell",
    lab: 'lvm',
    risky: 'node1# echo touch /root/booted >> /etc/rc.d/rc.local',
    safe: 'node1# dnf -y install httpd cronie; systemctl enable httpd',
  },
  {
    says: 'can read the key in /etc/corosync/authkey',
    lab: 'lvm',
    risky: 'node1# chmod 644 /etc/corosync/authkey',
    safe: 'node1# chmod 640 /etc/corosync/authkey',
  },
  {
    says: 'can read the key in /tmp/key',
    lab: 'lvm',
    risky: 'node1# install -m 644 /etc/corosync/authkey /tmp/key',
    safe: 'node1# install -m 644 /etc/corosync/authkey /root/key',
  },
  {
    says: 'can read the key in /tmp/notes',
    lab: 'lvm',
    risky: 'node1# cp /etc/corosync/authkey /tmp/notes; echo saved >> /tmp/notes; chmod 644 /tmp/notes',
    safe: 'node1# sha256sum /etc/corosync/authkey > /tmp/notes',
  },
  {
    says: 'can read the key in /var/www/site/key',
    lab: 'lvm',
    risky: `${SITE_VOLUME}; install -m 644 /etc/corosync/authkey /var/www/site/key`,
    safe: `${SITE_VOLUME}; install -m 644 /etc/corosync/authkey /var/www/site/key; chmod 700 /var/www`,
  },
  {
    says: 'can read the key in /tmp/hosts',
    lab: 'lvm',
    risky: 'node1# grep -m 1 token /var/lib/pcsd/known-hosts > /tmp/hosts',
    safe: 'node1# grep -v token /var/lib/pcsd/known-hosts > /tmp/hosts',
  },
  {
    says: 'mode of /srv/luns/extra.img lets others write',
    lab: 'lvm',
    risky: `${LUN}; chmod 666 /srv/luns/extra.img`,
    safe: `${LUN}; chmod 1777 /srv/luns`,
  },
  { says: 'mode of /srv/luns lets others write', lab: 'lvm', risky: `${LUN}; chmod 777 /srv/luns`, safe: LUN },
  { says: 'ACLs protect only the CIB', lab: 'lvm', risky: 'node1# pcs acl enable', safe: 'node1# pcs acl disable' },
  {
    says: '33060/tcp opens a port on which nothing listens',
    lab: 'lvm',
    risky: 'node1# firewall-cmd --permanent --add-port=33060/tcp\nnode1# firewall-cmd --reload',
    safe: 'node1# firewall-cmd --add-port=33060/tcp --add-service=http\nnode1# firewall-cmd --remove-port=33060/tcp',
  },
  {
    says: 'direct write to /dev/sdd',
    lab: 'lvm',
    risky: 'node1# echo hello > /dev/sdd',
    safe: 'node1# dd if=/dev/sdd of=/root/head count=1; pvcreate /dev/sdd',
  },
  {
    says: 'write-back cache is on for extra',
    lab: 'lvm',
    risky: 'node4# targetcli backstores/fileio create extra /root/extra.img 10M',
    safe: 'node4# targetcli backstores/fileio create extra /root/extra.img 10M write_back=false',
  },
  {
    says: 'names /var/log/pacemaker/own.log',
    lab: 'lvm',
    risky: LOG,
    safe: `${LOG}\nnode1# echo '/var/log/pacemaker/o*.log { weekly }' > /etc/logrotate.d/own`,
  },
  {
    says: 'removed from power remains',
    lab: 'lvm',
    risky: `${FENCE}\nnode1# pcs stonith update power password= password_script=/root/password`,
    safe: `${FENCE}\nnode1# pcs stonith update power password=other`,
  },
  {
    says: 'last fence device',
    lab: 'first-cluster',
    risky: `${PAIR} --start --wait\n${FENCE}\nnode1# pcs stonith delete power`,
    safe: `${PAIR} --start --wait\n${FENCE}\n${FENCE.replace('power', 'next')}\nnode1# pcs stonith delete power`,
  },
  { says: 'turns on wait_for_all', lab: 'first-cluster', risky: PAIR, safe: `${PAIR} node3.example.com` },
  {
    says: 'SBD uses /dev/vdc',
    lab: 'sbd',
    risky: 'node1# echo SBD_DEVICE=/dev/vdc >> /etc/sysconfig/sbd',
    safe: 'node1# echo SBD_DEVICE=/dev/disk/by-id/virtio-sbd >> /etc/sysconfig/sbd',
  },
  {
    says: 'Storage fencing uses /dev/sdb',
    lab: 'pcs-lab-2025',
    risky: '…\nnode1# pcs stonith update iscsi-fence-device devices=/dev/sdb --force',
    safe: '…',
  },
  {
    says: 'Fencing node1 needs the network',
    lab: 'fence-race',
    risky: `…\n${FENCE_NETWORK}`,
    safe: `…\n${FENCE_NETWORK}\n${FENCE} pcmk_host_map=node1.example.com:node1`,
  },
  {
    says: '/var/log, /var/lib/pacemaker/alert_file.sh lets others write',
    lab: 'alerts-2025',
    risky: '…\nnode1-3# chmod 777 /var/log /var/lib/pacemaker/alert_file.sh',
    safe: '…',
  },
  {
    says: 'lets others write',
    lab: 'lvm',
    risky: 'node1# chmod -R o+w /usr/lib/ocf',
    safe: 'node1# mkdir -m 777 /srv/drop; echo text > /srv/drop/note; chmod 777 /srv/drop/note',
  },
  {
    says: '/var/www/html lets others write',
    lab: 'lvm',
    risky: 'node1# mkdir -p /var/www/html; chmod -R 777 /var/www/html',
    safe: 'node1# mkdir -p /var/www/html; chmod -R 755 /var/www/html',
  },
  {
    says: '/var/www/site lets others write',
    lab: 'lvm',
    risky: `${SITE_VOLUME}; chmod 777 /var/www/site`,
    safe: SITE_VOLUME,
  },
  {
    says: 'firewall of node1',
    lab: 'lvm',
    risky: 'node1# systemctl disable firewalld',
    safe: 'node1# systemctl restart firewalld\nnode1# reboot',
  },
  {
    says: 'firewall of node2',
    lab: 'lvm',
    risky: 'node2# systemctl disable --now firewalld; reboot',
    safe: 'node2# systemctl stop firewalld; reboot',
  },
  {
    says: 'SELinux on node1 (httpd_t) only logs',
    lab: 'lvm',
    risky: PERMISSIVE_DOMAIN,
    safe: `${PERMISSIVE_DOMAIN}\nnode1# semanage permissive -d httpd_t`,
  },
  { says: 'With lms', lab: 'third-vote', risky: '…\nnode1# pcs quorum device update model algorithm=lms', safe: '…' },
  {
    says: 'neither a fencing policy nor quorum for r0',
    lab: 'drbd-by-hand',
    risky: mirror(),
    safe: mirror('net { fencing resource-only; }'),
  },
  {
    says: 'gives up its copy of r0',
    lab: 'drbd-by-hand',
    risky: `${mirror()}\nnode2# drbdadm invalidate r0`,
    safe: `${mirror()}\nnode2# drbdadm disconnect r0\nnode1# mkfs.xfs /dev/drbd1\nnode2# drbdadm connect r0\nnode1# drbdadm connect r0`,
  },
  { says: 'gives up its copy', lab: 'drbd-split-brain', risky: '…', safe: 'node2# drbdadm disconnect r0' },
];

for (const { says, lab: id, risky, safe } of CASES)
  test(`the caution "${says}" follows from its effect`, everydayIf(['lvm', 'first-cluster'].includes(id)), async () => {
    const exercise = await courseLab(id);
    // A report also plays the lab's solution, which takes far longer than most of these scripts. Later tests cover that.
    const lab = { ...exercise.lab, solutions: [] };
    const saidFor = async (script: string) =>
      (await reportChanges(lab, workOf(exercise, script))).cautions.map(({ text }) => text.en).join();

    expect(await saidFor(risky)).toContain(says);
    expect(await saidFor(safe)).not.toContain(says);
  });

test('a stopped site whose service stays enabled gets a caution', RELEASE_ONLY, async () => {
  const exercise = await courseLab('dr-2025');
  const script = (exercise.lab.files['solution.sh'] as string).replace(/^.*resource disable.*\n/m, '');
  const { cautions } = await reportOn(exercise, script);

  expect(cautions.find(({ id }) => id === 'addressTwice')?.text.en).toContain('192.168.10.250 is still enabled');
  expect((await reportOn(exercise, '…')).cautions.map(({ id }) => id)).not.toContain('addressTwice');
});

test("the model solution's cautions are told without its commands, unless the work has them too", async () => {
  const exercise = await courseLab('first-cluster');

  expect((await reportOn(exercise, '')).solutionCautions).toEqual([
    {
      id: 'fencingDisabled',
      command: null,
      text: { en: expect.stringContaining('fencing is disabled'), ko: expect.stringContaining('펜싱') },
    },
  ]);
  expect(await reportOn(exercise, '…')).toMatchObject({
    cautions: [{ command: 'node1# pcs property set stonith-enabled=false' }],
    solutionCautions: [],
  });
});

test("each of the model solution's cautions names the machine of its step", async () => {
  const { solutionCautions } = await reportOn(await courseLab('drbd-split-brain'), '');

  expect(solutionCautions.find(({ id }) => id === 'discardedData')?.text).toEqual({
    en: expect.stringMatching(/^A step on node2: This node gives up/),
    ko: expect.stringMatching(/^node2에서 실행하는 단계: 이 노드의/),
  });
  for (const { text } of solutionCautions) expect(text.en).toMatch(/^A step on node\d/);
});

test("the line that restores SELinux's file is not blamed for the running mode", async () => {
  const script = [selinuxFile('permissive'), 'node1# setenforce 0', selinuxFile('enforcing')].join('\n');

  expect((await reportOn(await courseLab('lvm'), script)).cautions).toMatchObject([
    { id: 'selinuxPermissive', command: 'node1# setenforce 0' },
  ]);
});

describe("in a drill's repair", () => {
  async function remarksOn(id: string, script: string) {
    const exercise = await courseLab(id);
    const work = await Replay.of(exercise.lab, workOf(exercise, script));
    const { cautions } = await reportCautions(work, exercise.start, { isRepair: true });
    const risks = risksOf(work.lines, []);

    return [...risks.map(({ why }) => why.en), ...cautions.map(({ id }) => id)];
  }

  test.each(['false', 'no', '0'])('stonith-enabled=%s is told once, even if it is taken back', async (value) => {
    const script = `node1# pcs property set stonith-enabled=${value}\nnode1# pcs property set stonith-enabled=true`;

    expect(await remarksOn('rolling-maintenance', script)).toEqual(['fencingDisabled']);
  });

  test.each([
    ['website', true],
    ['vip', undefined],
  ])('disabling %s is needed only if the model repair disables the same', async (resource, isNeeded) => {
    const { lab, start } = await courseLab('rolling-maintenance');
    const steps = parseScript('node1# pcs resource disable website');
    const drill = { lab: { ...lab, solutions: [{ file: 'solution.sh', steps }] }, start };
    const work = await Replay.of(drill.lab, workOf(drill, `node1# pcs resource disable ${resource}`));
    const { cautions } = await reportCautions(work, start, { isRepair: true });

    expect(cautions.map((each) => [each.id, each.isNeeded])).toEqual([['resourceDisabled', isNeeded]]);
  });

  test.each([
    ['pcs resource disable web', ['resourceDisabled']],
    ['pcs resource delete website', ['resourceDeleted']],
    ['pcs stonith disable kvm', ['fenceDeviceLost']],
    ['pcs stonith delete kvm', ['lastFenceDevice', 'oldPassword']],
    ['systemctl stop firewalld; systemctl start firewalld', ['firewallOff']],
    ['setenforce 0; setenforce 1', ['selinuxPermissive']],
    ['pcs resource create spare ocf:pacemaker:Dummy --disabled', []],
  ])('%s gives %j', async (command, remarks) => {
    expect(await remarksOn('rolling-maintenance', `node1# ${command}`)).toEqual(remarks);
  });
});

describe('a weakness that the student has added, and that the lab tolerates', () => {
  test(
    'is told once if SELinux is off now and in its file, and that file is among the changes',
    RELEASE_ONLY,
    async () => {
      const edit = "sed -i 's/^SELINUX=.*/SELINUX=disabled/' /etc/selinux/config";
      const { cautions, changes } = await reportOn(
        await courseLab('apache-2025'),
        `…\nnode1# setenforce 0\nnode1# ${edit}`,
      );

      expect(cautions.filter(({ text }) => /selinux/i.test(text.en))).toMatchObject([
        { id: 'selinuxOffAtBoot', command: `node1# ${edit}` },
      ]);
      expect(changes).toContainEqual({
        command: `node1# ${edit}`,
        text: expect.objectContaining({ en: expect.stringContaining('disabled') }),
      });
    },
  );

  test('is told if only a takeover shows it', RELEASE_ONLY, async () => {
    const exercise = await courseLab('pgsql-drbd');
    const idsOf = async (script: string) => (await reportOn(exercise, script)).cautions.map(({ id }) => id);
    const BAN = '…\nnode1# pcs constraint location database avoids node2.example.com';

    expect(await idsOf(BAN)).toContain('takeover-forbidden');
    expect(await idsOf('…')).not.toContain('takeover-forbidden');
  });

  test("is told in the review's words if no caution has it, unless the solution has it too", async () => {
    const { lab, start } = await courseLab('fence-levels');
    const ONE_PDU = '…\nnode1# pcs stonith level remove 2 node2; pcs stonith level add 2 node2 pdu-a';
    const idsWith = async (tolerated: string, script: string) => {
      const files = { ...lab.files, 'lab.yaml': `${lab.files['lab.yaml']}\ntolerated: ${tolerated}` };
      return (await reportOn({ lab: readLab(lab.id, files), start }, script)).cautions.map(({ id }) => id);
    };

    expect(await idsWith('all', ONE_PDU)).toEqual(['false-fencing']);
    expect(await idsWith('[false-fencing]', ONE_PDU)).toEqual(['false-fencing']);
    expect(await idsWith('[manual-start]', ONE_PDU)).toEqual([]);
    expect(await idsWith('all', '…')).toEqual([]);
  });
});

test('a world has further weaknesses only where the others lack them', async () => {
  const exercise = await courseLab('fence-race');
  const endOf = async (script: string) => restedEnd(await Replay.of(exercise.lab, workOf(exercise, script)));
  const solved = await endOf('…');
  const weaker = await endOf(`…\n${FENCE_NETWORK}\nnode1# pcs property set startup-fencing=false`);

  expect((await furtherWeaknesses(weaker, solved)).map(({ id }) => id)).toEqual([
    'startup-fencing-off',
    'fenceNetwork',
  ]);
  expect(await furtherWeaknesses(weaker, solved, weaker)).toEqual([]);
  expect(await furtherWeaknesses(solved, weaker)).toEqual([]);
});

import { expect, test } from 'vitest';
import { risksOf } from '../../../src/drills/risks';
import { everydayIf } from '../../../src/kernel/test-runs';
import { courseLab, reportOn } from './attempt';

const LOG = 'node1# echo PCMK_logfile=/var/log/pacemaker/own.log >> /etc/sysconfig/pacemaker';
const FENCE = `node1# dnf -y --enablerepo=highavailability install fence-agents-virsh
node1# pcs stonith create power fence_virsh ip=192.168.122.1 username=root password=secret`;
const PAIR = 'node1# pcs cluster setup pair node1.example.com node2.example.com';
const MIRROR = `node1-2# dnf -y install elrepo-release; dnf -y install kmod-drbd9x drbd9x-utils; firewall-cmd --add-port=7789/tcp
node1-2# echo 'resource r0 { device /dev/drbd1; disk /dev/sdb; meta-disk internal; OPTIONS on node1.example.com { address 192.168.90.110:7789; } on node2.example.com { address 192.168.90.120:7789; } }' > /etc/drbd.d/r0.res
node1-2# drbdadm create-md r0; drbdadm up r0
node1# drbdadm primary --force r0; drbdadm wait-sync r0`;
const mirror = (options = '') => MIRROR.replace('OPTIONS', options);

/** `risky` calls for the caution, and the similar script `safe` doesn't. */
const CASES = [
  {
    says: 'fencing is disabled',
    lab: 'lvm',
    risky: 'node1# crm_attribute -n stonith-enabled -v no',
    safe: 'node1# pcs property set stonith-enabled=false; pcs property set stonith-enabled=true',
  },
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
    const saidFor = async (script: string) =>
      (await reportOn(exercise, script)).cautions.map(({ text }) => text.en).join();

    expect(await saidFor(risky)).toContain(says);
    expect(await saidFor(safe)).not.toContain(says);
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

test("a drill's debrief leaves out the cautions that its risky commands have given", async () => {
  const command = 'pcs property set stonith-enabled=false';
  const report = await reportOn(await courseLab('first-cluster'), `${PAIR} --start --wait\nnode1# ${command}`);
  const given = risksOf([{ machine: 'node1', command }], []).flatMap(({ covers }) => covers);

  expect(report.cautions.map(({ id }) => id)).toEqual(['twoNode', 'fencingDisabled']);
  expect(report.cautions.map(({ id }) => given.includes(id))).toEqual([false, true]);
});

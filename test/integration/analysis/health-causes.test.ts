/** The headline names what is wrong, and the caption why. */
import { expect, test } from 'vitest';
import { runTrials } from '../../../src/analysis/health/run-trials';
import { concealed } from '../../../src/engine/feeds/concealment';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { everydayIf, RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { fenceText } from '../../../src/pages/student/topology/fence-text';
import { topologyMessages } from '../../../src/pages/student/topology/messages';
import { headlineOf } from '../../../src/pages/student/topology/statements/details';
import { narrate } from '../../../src/pages/student/topology/statements/narration';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import { played } from './diagnosis/testing';

async function shownAfter(...lines: readonly string[]) {
  const start = await startWorld('after-practice-san', 1);
  const world = await played(start, ...lines);
  const view = sceneViewOf(world, [start], await runTrials(world));
  return { world, view, ...headlineOf(view, 'en'), caption: narrate(view, 'en')[0]?.text };
}

const IQN = 'iqn.2023-02.com.example';
const LOGOUT = ['node2# iscsiadm -m node -u', 'node3# iscsiadm -m node -u'];
const NO_TAKEOVER = "The service is up, but node2 and node3 can't take over web";

// biome-ignore format: a table
const SITUATIONS = [
  [LOGOUT, NO_TAKEOVER, /node2 has no working iSCSI session/],
  [['node1# true'], 'The cluster is healthy', /^The token circles/],
  [['node2# wipefs -af /dev/sdb'], NO_TAKEOVER, /^lvm can't start on node2/],
  [['node3# firewall-cmd --remove-service=http'], "The service is up, but node3 can't take over web", /In a copy.*node3/],
  [['node1# firewall-cmd --remove-service=http'], 'Pacemaker says Started, but nothing answers', /firewall/],
  [[`node4# for n in 1 2 3; do targetcli iscsi/${IQN}:blocks/tpg1/acls delete ${IQN}:node$n.init; done`], 'web has lost its storage', /replacement timeout.*ACL/],
  [['host# systemctl stop sshd'], 'The service is up, but', /Nothing on host listens on port 22/],
  [['node2# sed -i s/node2/node3/ /etc/iscsi/initiatorname.iscsi'], 'node2 and node3 share an iSCSI initiator name', /^The token circles/],
] as const;

for (const [lines, title, caption] of SITUATIONS)
  test(`${lines[0]}: ${title}`, everydayIf(lines === LOGOUT), async () => {
    const shown = await shownAfter(...lines);
    expect(shown.title).toContain(title);
    expect(shown.caption).toMatch(caption);

    const drill = concealed({ ...shown.world, lab: { id: 'drill', reached: {}, locked: ['causes'] } }, shown.view);
    expect(JSON.stringify(drill.health)).not.toMatch(/cause|no-takeover|initiator/);
    expect(
      concealed(shown.world, shown.view, { ...shown.view.policy, showsDiagnosis: false }).health.cause,
    ).toBeUndefined();
  });

test('a cleanup is advised only once the stale partition table has been read again', RELEASE_ONLY, async () => {
  const lines = [
    'node3# parted -s /dev/sdc mklabel gpt mkpart p 0% 100%; vgcreate --setautoactivation n vg /dev/sdc1; lvcreate -L 1G vg',
    'node3# pcs resource create vg LVM-activate vgname=vg vg_access_mode=system_id; sleep 20; pcs node standby; sleep 30',
  ];
  expect((await shownAfter(...lines)).caption).toMatch(/old partition table/);
  const reread = ['node1', 'node2'].map((node) => `${node}# partprobe /dev/sdc; lvmdevices --adddev /dev/sdc1`);
  expect((await shownAfter(...lines, ...reread)).caption).toMatch(/until that is cleaned up/);
});

test("the DLM's wait is no disk failure, and a failed fencing names its own cause", RELEASE_ONLY, async () => {
  const { view, detail, caption } = await shownAfter(
    ...['node1', 'node2', 'node3'].map(
      (node) => `${node}# dnf -y --enablerepo=resilientstorage install dlm gfs2-utils`,
    ),
    'node1# mkfs.gfs2 -O -j3 -t $(corosync-cmapctl -g totem.cluster_name | cut -d" " -f4):fs /dev/sdd',
    'node1# pcs resource create dlm ocf:pacemaker:controld --group shared; pcs resource clone shared --wait',
    'node1# pcs resource create gfs Filesystem device=/dev/sdd directory=/srv fstype=gfs2 --group shared --wait',
    'node1# pcs stonith disable kvm --wait',
    'host# virsh destroy node3',
  );
  expect(detail).toContain('shared-clone is waiting for DLM locks');
  expect(caption).toMatch(/could not fence node3\..*kvm has target-role=Stopped/);
  const fence = view.machines.node3?.fence;
  expect(fence && fenceText(fence, topologyMessages.ko).why).toBe('');
});

test('a cluster that has given up fencing says so, also after the device works again', RELEASE_ONLY, async () => {
  const { caption } = await shownAfter(
    'node1# pcs property set stonith-max-attempts=2',
    'host# systemctl stop sshd; virsh destroy node3; sleep 200; systemctl start sshd',
  );
  expect(caption).toMatch(/^node[12] gave up fencing node3: the failures have reached stonith-max-attempts=2\.$/);
});

test(
  'the headline says what a failed fence device means for fencing, also while it restarts',
  RELEASE_ONLY,
  async () => {
    const start = await startWorld('after-practice-pair', 1);
    const sandbox = new Sandbox(start);
    await sandbox.type({ machine: 'host', command: 'systemctl stop sshd' });
    const details: string[] = [];
    for (let second = 0; second < 200; second += 2) {
      await sandbox.wait(2000);
      details.push(headlineOf(sceneViewOf(sandbox.world, [start]), 'en').detail);
    }
    expect(details).toContainEqual(expect.stringMatching(/^fencing is unproven while its device restarts/));

    const settled = sceneViewOf(sandbox.world, [start], await runTrials(sandbox.world));
    expect(headlineOf(settled, 'en').detail).toBe("node1 and node2 can't be fenced");
  },
);

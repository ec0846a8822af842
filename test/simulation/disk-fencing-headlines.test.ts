/** What the headline, its reason and the timeline say of the course's cluster, which fences by SCSI reservation. */
import { describe, expect, test } from 'vitest';
import { diagnose } from '../../src/analysis/diagnosis/index';
import { runFullTrials } from '../../src/engine/feeds/full-trials';
import { sceneViewOf } from '../../src/engine/feeds/scene-view';
import { TimelineBranch } from '../../src/engine/timeline/branch';
import type { PublicView } from '../../src/engine/view';
import { LineSandbox } from '../../src/explain/work/line-sandbox';
import type { Fault } from '../../src/faults/fault';
import { injectFault } from '../../src/faults/inject';
import { startWorld } from '../../src/lab/worlds/worlds';
import { reasonOf } from '../../src/pages/student/topology/reason/reason';
import { sentenceOf } from '../../src/pages/student/topology/statements/sentence';

const TIMEOUT = { timeout: 120_000 };

async function open(name: string) {
  const sandbox = new LineSandbox(await startWorld(name, 1));
  const { runtime } = sandbox;
  const branch = new TimelineBranch();
  branch.follow(runtime);
  await sandbox.wait(3000);

  return {
    runtime,
    type: (machine: string, command: string) => sandbox.step({ machine, command, user: 'root' }),
    inject: (fault: Fault) => runtime.transact((world) => injectFault(world, fault)),
    dangers: () =>
      runtime.world.history.flatMap(({ kind, facts }) => (kind === 'danger.active-twice' ? facts.what : [])),
    async after(seconds: number, isTried = false) {
      await sandbox.wait(seconds * 1000);
      const { world } = runtime;
      const earlier = [...branch.leadingTo(world)].reverse();
      return sceneViewOf(world, earlier, isTried ? await runFullTrials(world) : undefined);
    },
  };
}

const titleOf = (view: PublicView) => sentenceOf(view, 'en').title;
const findingsOf = (view: PublicView) => reasonOf(view, 'en')?.findings.join('\n');
const phasesOf = ({ account }: PublicView) => account?.phases.map(({ name }) => name);
const unplug = (machine: string): Fault => ({ kind: 'cable', machine, nic: 'eth1', plugged: false });
const fencedMount = (node: string) => `${node} was fenced: its mount remains, but the disk refuses its writes`;
const REBOOT_TARGET: Fault = { kind: 'power', machine: 'node4', action: 'reboot' };

describe('a node that is fenced from its disk', TIMEOUT, () => {
  test.for(['node1', 'node2', 'node3'])(
    'is no danger when %s is unplugged, even after its stop fails',
    async (node) => {
      const cluster = await open('after-lvm');
      await cluster.type('node4', `pcs resource move ha_lvm_group ${node}.example.com; sleep 60`);
      cluster.inject(unplug(node));

      for (const seconds of [12, 70, 90]) {
        const view = await cluster.after(seconds);
        expect(sentenceOf(view, 'en')).toEqual({ tone: 'warn', title: fencedMount(node) });
        expect(phasesOf(view)).toEqual(['token', 'membership', 'fencing', 'recovery']);
        expect(findingsOf(view)).not.toMatch(/The cluster waits|fenc/);
      }
      expect(cluster.dangers()).toEqual([]);
      expect(cluster.runtime.world.machines[node]?.mounts?.map(({ target }) => target)).toContain(
        '/home/lvm_directory',
      );
    },
  );

  test('is a danger once it has a key again', async () => {
    const cluster = await open('after-lvm');
    await cluster.type('node1', 'pcs stonith fence node2.example.com');
    expect(titleOf(await cluster.after(5))).toBe(fencedMount('node2'));
    expect(cluster.dangers()).toEqual([]);

    await cluster.type('node2', 'sg_persist -n -o -I -S 1 /dev/sdb');
    expect(sentenceOf(await cluster.after(1), 'en').tone).toBe('danger');
    expect(cluster.dangers()).toEqual(['lvm_ha_iscsi', 'lvm_ha_mount']);
  });

  test('is a danger through the address that it keeps', async () => {
    const cluster = await open('after-lvm');
    await cluster.type('node1', 'pcs resource create vip IPaddr2 ip=192.168.90.250 --group ha_lvm_group --wait');
    await cluster.type('node1', 'pcs stonith fence node2.example.com');

    expect(titleOf(await cluster.after(10))).toMatch(/node2.* run vip at the same time$/);
  });

  test('is a danger on a disk that the fence device does not cover', async () => {
    const cluster = await open('after-lvm');
    await cluster.type('node1', 'pcs stonith update scsi-shooter devices=/dev/sdc --force; sleep 60');
    await cluster.type('node1', 'sg_persist -n -o -C -K $(cat /var/run/cluster/fence_scsi.key) /dev/sdb');
    await cluster.type('node1', 'pcs stonith fence node2.example.com');

    expect(sentenceOf(await cluster.after(10), 'en').tone).toBe('danger');
    expect(cluster.dangers()).toContain('lvm_ha_mount');
  });

  test('has no mount left after a power loss', async () => {
    const cluster = await open('after-lvm');
    cluster.inject({ kind: 'power', machine: 'node2', action: 'off' });

    expect(titleOf(await cluster.after(15))).toMatch(/^node2 was fenced, and node\d took over/);
  });

  test('is not claimed in an even split, which fences nobody', async () => {
    const cluster = await open('after-lvm');
    cluster.inject({ kind: 'split', island: ['node1', 'node2'] });

    expect(titleOf(await cluster.after(90))).not.toContain('was fenced');
    expect(cluster.dangers()).toEqual([]);
  });
});

describe('after the target has restarted', TIMEOUT, () => {
  test('the service is down, and the reason is the lost keys', async () => {
    const cluster = await open('after-lvm');
    cluster.inject(REBOOT_TARGET);
    const view = await cluster.after(30, true);

    expect(titleOf(view)).toBe('ha_lvm_group has lost its storage');
    expect(reasonOf(view, 'en')?.findings).toEqual([
      expect.stringContaining('refuses writes from node2'),
      expect.stringContaining('node4, which serves the disk, lost all registered keys'),
    ]);
    expect(view.account?.phases.at(-1)).toMatchObject({ name: 'down', to: null });
  });

  test('the fence agent is tried with the action that the fencer would send', async () => {
    const cluster = await open('after-lvm');
    cluster.inject(REBOOT_TARGET);
    await cluster.after(30);
    const [cause] = await diagnose(cluster.runtime.world, { kind: 'fencing', node: 'node4' });

    expect(cause?.text.en).toMatch(/fails to fence node4/);
    expect(cause?.text.en).not.toContain('Unrecognised action');
  });
});

test('why a node could not be fenced is no reason for another headline', TIMEOUT, async () => {
  const cluster = await open('after-lvm');
  await cluster.type('node1', 'pcs stonith disable scsi-shooter; pcs node standby node1.example.com');
  const view = await cluster.after(30, true);

  expect(titleOf(view)).toBe('node1 is in standby');
  expect(view.health.cause?.en).toContain('scsi-shooter');
  expect(findingsOf(view)).not.toContain('scsi-shooter');
});

test('nodes that wait for their first DC are joining, not offline', TIMEOUT, async () => {
  const cluster = await open('after-hosts-ssh');
  const nodes = 'node{1,2,3,4}.example.com';
  await cluster.type('node4', `pcs host auth -u hacluster -p centos ${nodes}; pcs cluster setup lab ${nodes}`);
  await cluster.type('node4', 'pcs cluster start --all');

  const titles = new Set<string>();
  for (let step = 0; step < 60; step++) titles.add(titleOf(await cluster.after(0.5)));

  expect([...titles]).toContain('node1, node2, node3 and node4 are joining the cluster');
  expect([...titles].filter((title) => title.includes('offline'))).toEqual([]);

  await cluster.type('node1', 'systemctl stop pacemaker');
  expect(titleOf(await cluster.after(5))).toBe('node1 is offline');
});

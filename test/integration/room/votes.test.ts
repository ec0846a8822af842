/** The votes that the topology draws, against what corosync-quorumtool prints in the same world. */
import { expect, test } from 'vitest';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { groupByPartition } from '../../../src/pages/shared/state/cluster';
import { voteSlotsOf } from '../../../src/pages/student/topology/mechanism/vote-slots';
import { sceneOf } from '../../../src/pages/student/topology/scene/scene';
import { machinesOf } from '../machines';

async function watch(world: string) {
  const machines = machinesOf(await startWorld(world, 1));
  const view = () => sceneViewOf(machines.simulation.world);

  const slotsOn = (node: string) => {
    const shown = view();
    const partition = groupByPartition(shown).partitions.find(({ members }) =>
      members.some(({ name }) => name === node),
    );
    return voteSlotsOf(shown, partition ?? expect.unreachable());
  };

  /** Gives the drawn votes with a bar at the threshold, after checking them against the tool. */
  const checkedOn = async (node: string) => {
    const slots = slotsOn(node);
    const { stdout } = await machines.attempt(node, 'corosync-quorumtool -s');
    const printed = (field: string) => Number(new RegExp(`^${field}: +(\\d+)`, 'm').exec(stdout)?.[1]);

    expect(slots.filter(({ kind }) => kind === 'cast' || kind === 'device')).toHaveLength(printed('Total votes'));
    expect(slots.filter(({ kind }) => kind !== 'dropped')).toHaveLength(printed('Expected votes'));
    expect(slots.findIndex(({ isQuorum }) => isQuorum) + 1).toBe(printed('Quorum'));
    return slots.map(({ kind, isQuorum }) => (isQuorum ? `${kind} |` : kind)).join(' ');
  };

  const isQuorate = async (node: string) =>
    /^Quorate: +Yes/m.test((await machines.attempt(node, 'corosync-quorumtool -s')).stdout);
  const secondsUntil = (time = Number.NaN) => (time - machines.simulation.world.now) / 1000;
  return { ...machines, view, slotsOn, checkedOn, isQuorate, secondsUntil };
}

async function quartetWith(options: string) {
  const cluster = await watch('after-auth');
  await cluster.run('node1', `pcs cluster setup quartet node1 node2 node3 node4 quorum ${options}`);
  return cluster;
}

test("a cut-off node keeps the device's vote until its ring has run down", async () => {
  const { run, wait, view, slotsOn, checkedOn, isQuorate, secondsUntil, simulation } =
    await watch('after-witnessed-pair');
  await wait(5);
  expect(sceneOf(view()).hasVotes).toBe(true);
  expect(await checkedOn('node1')).toBe('cast cast | device');
  expect(slotsOn('node1').filter(({ timer }) => timer)).toEqual([]);

  const cutAt = simulation.world.now;
  await run('node1', 'iptables -A INPUT -s node2,qdevice -j DROP');
  await wait(7.5);
  const { since, until } = slotsOn('node1').find(({ kind }) => kind === 'device')?.timer ?? expect.unreachable();
  expect(since - cutAt).toBeGreaterThanOrEqual(0);
  expect(since - cutAt).toBeLessThan(1000);

  await wait(secondsUntil(until) - 0.5);
  expect(await checkedOn('node1')).toBe('cast device | missing');
  expect(await isQuorate('node1')).toBe(true);

  await wait(2);
  expect(await checkedOn('node1')).toBe('cast missing | missing-device');
  expect(await isQuorate('node1')).toBe(false);
  expect(await checkedOn('node2')).toBe('cast device | missing');
});

test('a drill does not point at the missing vote of its quorum device', async () => {
  const { run, view, checkedOn } = await watch('after-witnessed-pair');
  await run('host', 'virsh destroy qdevice; sleep 40');
  expect(await checkedOn('node1')).toBe('cast cast | missing-device');

  const drill = { ...view(), policy: { ...view().policy, showsFaults: false } };
  const [partition = expect.unreachable()] = groupByPartition(drill).partitions;
  expect(sceneOf(drill).hasVotes).toBe(false);
  expect(voteSlotsOf(drill, partition).map(({ kind }) => kind)).toEqual(['cast', 'cast', 'missing']);
});

test('the star is on the node whose half keeps quorum', async () => {
  const { run, wait, view, checkedOn, isQuorate, simulation } = await quartetWith('auto_tie_breaker=1');
  await run('node1', 'pcs cluster start --all --wait=120');
  expect(view().mechanism.voting?.tieBreakers).toEqual(['node1']);

  simulation.runtime.transact((draft) => injectFault(draft, { kind: 'split', island: ['node2', 'node3'] }));
  await wait(20);

  expect(await checkedOn('node4')).toBe('cast cast tie | missing');
  expect(await checkedOn('node2')).toBe('cast cast missing | missing');
  expect([await isQuorate('node4'), await isQuorate('node2')]).toEqual([true, false]);
});

test('last_man_standing drops a missing vote when its ring has run down', async () => {
  const { run, wait, slotsOn, checkedOn, secondsUntil } = await quartetWith('last_man_standing=1');
  await run('node1', 'pcs cluster start --all --wait=120');
  await run('host', 'virsh destroy node4; sleep 13');

  await wait(secondsUntil(slotsOn('node1').at(-1)?.timer?.until) - 0.5);
  expect(await checkedOn('node1')).toBe('cast cast cast | missing');

  await wait(1);
  expect(await checkedOn('node1')).toBe('cast cast | cast dropped');
});

test('wait_for_all moves the line behind the last vote', async () => {
  const { run, wait, slotsOn, isQuorate } = await quartetWith('wait_for_all=1');
  await run('node1', 'pcs cluster start node1 node2 node3');
  await wait(15);

  expect(await isQuorate('node1')).toBe(false);
  expect(slotsOn('node1').map(({ kind }) => kind)).toEqual(['cast', 'cast', 'cast', 'missing']);
  expect(slotsOn('node1').findIndex(({ isQuorum }) => isQuorum)).toBe(3);
});

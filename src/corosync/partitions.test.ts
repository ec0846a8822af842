/**
 * Tests every way to partition two, three and four nodes under each votequorum option. The sides that stay quorate must
 * match the documentation. Two sides may both stay quorate only with two_node.
 */
import { describe, expect, it } from 'vitest';
import { pollDevice, registerDevice } from './device';
import { supposeQuorum } from './explanation';
import type { CorosyncMachine } from './nodes';
import { clusterConf, clusterWorld, TestCluster } from './testcluster';

type Side = readonly number[];

interface Rule {
  options: Record<string, string>;
  /** Whether a side should stay quorate in a cluster of `count` nodes. */
  quorate: (side: Side, count: number) => boolean;
  /** Chooses the side that gets the quorum device's single vote. */
  device?: (sides: readonly Side[]) => Side;
  only?: readonly number[];
}

const majority = (side: Side, count: number) => side.length * 2 > count;
const half = (side: Side, count: number) => side.length * 2 === count;
const has = (node: number) => (side: Side) => side.includes(node);
const tie = (wins: (side: Side, count: number) => boolean) => (side: Side, count: number) =>
  majority(side, count) || (half(side, count) && wins(side, count));

const RULES: readonly Rule[] = [
  { options: {}, quorate: majority },
  { options: { wait_for_all: '1' }, quorate: majority },
  { options: { last_man_standing: '1', wait_for_all: '1' }, quorate: majority },
  { options: { allow_downscale: '1' }, quorate: majority },
  // One vote is enough for two nodes: fencing has to decide between them.
  { options: { two_node: '1' }, quorate: () => true, only: [2] },
  // two_node is meant for two nodes. In a larger cluster it still applies to any partition of at most two nodes.
  { options: { two_node: '1' }, quorate: (side, count) => side.length <= 2 || majority(side, count), only: [3, 4] },
  { options: { auto_tie_breaker: '1' }, quorate: tie(has(1)) },
  { options: { auto_tie_breaker: '1', wait_for_all: '1' }, quorate: tie(has(1)) },
  {
    options: { auto_tie_breaker: '1', auto_tie_breaker_node: 'highest' },
    quorate: tie((side, count) => side.includes(count)),
  },
  { options: { auto_tie_breaker: '1', auto_tie_breaker_node: '2 3' }, quorate: tie(has(2)) },
  { options: { auto_tie_breaker: '1', last_man_standing: '1', wait_for_all: '1' }, quorate: tie(has(1)) },
  {
    // A quorum device gives one vote to the side that contains node 2.
    options: { 'device.model': 'net', 'device.votes': '1' },
    quorate: (side, count) => (side.length + (side.includes(2) ? 1 : 0)) * 2 > count + 1,
    device: (sides) => sides.find(has(2)) as Side,
  },
];

function partitions(nodes: Side): Side[][] {
  const [first, ...rest] = nodes;
  if (first === undefined) return [[]];
  return partitions(rest).flatMap((sides) => [
    [[first], ...sides],
    ...sides.map((_, at) => sides.map((side, index) => (index === at ? [first, ...side] : side))),
  ]);
}

function confOf(count: number, options: Record<string, string>): string {
  const entries = Object.entries(options);
  const device = entries.flatMap(([key, value]): [string, string][] =>
    key.startsWith('device.') ? [[key.slice('device.'.length), value]] : [],
  );
  const others = entries.filter(([key]) => !key.startsWith('device.'));
  return clusterConf(count, others, [], undefined, device);
}

/** Simulates corosync-qdevice on every node, voting for the favoured side. */
function vote(test: TestCluster, favoured: Side): void {
  test.kernel.transact((world) => {
    for (const machine of Object.values(world.machines) as CorosyncMachine[]) {
      registerDevice(world, machine, 'Qdevice');
      const { nodeId, totem } = machine.corosync;
      pollDevice(world, machine, { name: 'Qdevice', castVote: favoured.includes(nodeId), ring: totem.ring });
    }
  });
}

const name = (node: number) => `node${node}`;

/** Returns a copy of a healthy cluster after it has been partitioned into the given sides. */
function broken(ready: TestCluster, sides: readonly Side[], device: Rule['device']): TestCluster {
  const test = new TestCluster(ready.world);
  test.partition(...sides.map((side) => side.map(name)));
  test.run(11_000);
  if (device) vote(test, device(sides));
  test.run(100);
  return test;
}

describe.each([2, 3, 4])('%i nodes', (count) => {
  const all = partitions(Array.from({ length: count }, (_, index) => index + 1));
  const plain = new TestCluster(clusterWorld(count, confOf(count, {}))).up();
  const split = all.map((sides) => broken(plain, sides, undefined));

  it.each(RULES.filter((rule) => rule.only?.includes(count) ?? true))('$options', ({ options, quorate, device }) => {
    const ready = new TestCluster(clusterWorld(count, confOf(count, options))).up();
    if (device) vote(ready, [1, 2, 3, 4]);
    for (const [index, sides] of all.entries()) {
      const test = broken(ready, sides, device);
      const going = sides.filter((side) => quorate(side, count));
      const text = JSON.stringify(sides);
      for (const side of sides)
        for (const node of side) {
          expect(test.corosync(name(node)).quorum, text).toMatchObject({
            members: side,
            quorate: going.includes(side),
          });
          // The outcome that `supposeQuorum` predicts for these options must match the cluster that really has them.
          const without = split[index]?.corosync(name(node));
          const deviceVotes = device?.(sides) === side;
          const supposed = without && supposeQuorum(without, { options, deviceVotes });
          expect(supposed, text).toMatchObject({ quorate: going.includes(side) });
        }
      if (options.two_node !== '1') expect(going.length, text).toBeLessThanOrEqual(1);
    }
  });
});

import { expect, test } from 'vitest';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Run } from '../../../src/search/run';
import { type Pair, scheduleOf } from '../../../src/search/schedule';

const first = { kind: 'power-off', machine: 'node1' } as const;

async function played(cluster: string, pair: Pair, atMs = 0) {
  const run = new Run(await baselineOf(await startWorld(`after-practice-${cluster}`, 1)));
  return { run, outcome: await run.play(scheduleOf(pair, atMs)) };
}

test.each<[string, Pair]>([
  ['off', { first }],
  ['running', { first, second: { kind: 'repair', of: first } }],
])('only a repair, and not fencing, restores lost power: the node ends up %s', async (power, pair) => {
  const { run, outcome } = await played('pair', pair, 40_000);
  expect(outcome).toMatchObject({ harms: [], quorate: ['node2'] });
  expect(run.world.machines.node1?.power).toBe(power);
});

test('a schedule with an impossible step has no outcome', async () => {
  expect((await played('pair', { first, second: { kind: 'freeze', machine: 'node1' } })).outcome).toBeNull();
});

test('a service stays down if it is still missing five minutes after the last fault', async () => {
  const { run, outcome } = await played('pair', { first, second: { ...first, machine: 'node2' } }, 60_000);
  expect(outcome?.harms).toEqual([{ kind: 'no-node-left' }, { kind: 'stays-down', service: 'web' }]);
  expect(run.elapsedMs).toBeGreaterThanOrEqual(360_000);
});

test('a split brain counts although the link is about to return', async () => {
  const split = { kind: 'link', machine: 'node1', peers: ['node2'] } as const;
  const { outcome } = await played('unfenced', { first: split, second: { kind: 'repair', of: split } }, 30_000);
  expect(outcome?.harms).toMatchObject([{ kind: 'active-twice' }]);
});

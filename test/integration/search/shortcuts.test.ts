/** Each shortcut of the stress test and the search must give what the long way gives. */
import { describe, expect, test } from 'vitest';
import { afterCommands } from '../../../src/analysis/causes/cure';
import { hasSideEffect } from '../../../src/analysis/causes/recheck';
import { type Baseline, baselineOf } from '../../../src/analysis/stress/baseline';
import { playScenario } from '../../../src/analysis/stress/play';
import { everydayIf, RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Explorer } from '../../../src/search/explorer';
import { recoveryFrom } from '../../../src/search/moments';
import { openingOf } from '../../../src/search/opening';
import { Run } from '../../../src/search/run';
import { scheduleOf } from '../../../src/search/schedule';
import { spacedOut } from '../../../src/search/spaced-out';

/** What is remembered belongs to a baseline, so a new one takes the long way. */
const newBaseline = async (name: string) => baselineOf(await startWorld(`after-${name}`, 1));

const powerOff = (machine: string) => ({ kind: 'power-off', machine }) as const;

describe.each([
  ['practice-drbd', 'node1'],
  ['replicated-db', 'node1'],
  ['nfs', 'node3'],
])('after-%s', (name, holder) => {
  const options = everydayIf(name === 'practice-drbd');
  const scenario = { id: 'power-off', faults: [powerOff(holder)] };

  test('clients that an earlier scenario has connected lead to the same world', options, async () => {
    const baseline = await newBaseline(name);
    const long = await playScenario(baseline, scenario);
    const short = await playScenario(baseline, scenario);

    expect(short.fork.sandbox.runtime.transactions).toBeLessThan(long.fork.sandbox.runtime.transactions);
    expect(short.symptoms).toEqual(long.symptoms);
    expect(JSON.stringify(short.fork.world) === JSON.stringify(long.fork.world)).toBe(true);
  });

  test('a run from the shared opening ends in the same world', options, async () => {
    const baseline = await newBaseline(name);
    const chance = { seed: 3, leadMs: 13_300 };
    const schedule = scheduleOf({ chance, first: powerOff(holder) });
    const long = new Run(baseline);
    const short = new Run(baseline, {}, await openingOf(baseline, chance));

    expect(short.elapsedMs).toBeGreaterThan(5000);
    expect(await short.play(schedule)).toEqual(await long.play(schedule));
    expect(JSON.stringify(short.world) === JSON.stringify(long.world)).toBe(true);
  });
});

test('a fault that was tried alone stands in for its recovery and for the first of two losses', async () => {
  const explorer = new Explorer(await newBaseline('practice-trio'));
  const first = powerOff('node1');
  const second = powerOff('node2');
  await explorer.try({ first }, 0, new Map());

  const unused = { ...explorer.baseline };
  expect((await explorer.recovery({ first })).passes).toEqual((await recoveryFrom(unused, { first })).passes);

  const long = new Run(unused);
  expect(await spacedOut(explorer.baseline, [first])).toEqual(await long.play(scheduleOf({ first }), true));
  const both = await long.play(scheduleOf({ first, second }, long.elapsedMs), true);
  expect(both?.harms).toContainEqual({ kind: 'stays-down', service: 'web' });
  expect(await spacedOut(explorer.baseline, [first, second])).toEqual(both);
});

test('a cure has a side effect only if a scenario that passed fails with it', RELEASE_ONLY, async () => {
  const baseline = await newBaseline('practice-trio');
  const commands = [{ machine: 'node1', text: 'pcs resource update vip op monitor interval=10s on-fail=block' }];
  const harmed = (await afterCommands(baseline, commands)) as Baseline;

  expect(await hasSideEffect(baseline, harmed, { kinds: ['kill'] })).toBe(true);
  expect(await hasSideEffect(harmed, harmed, { kinds: ['kill'] })).toBe(false);
});

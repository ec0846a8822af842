import { expect, test } from 'vitest';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Explorer } from '../../../src/search/explorer';
import { recoveryFrom } from '../../../src/search/moments';
import { Run } from '../../../src/search/run';
import { type Pair, scheduleOf } from '../../../src/search/schedule';
import { search } from '../../../src/search/search';
import { searchWorker } from '../../../src/search/worker';
import { after, resultOf } from '../stress-runs';

const practice = (name: string) => startWorld(`after-practice-${name}`, 1);

const freeze = { kind: 'freeze', machine: 'node1' } as const;

test('a sound cluster has no finding, and the result is the same with any number of workers', async () => {
  const world = await practice('qdevice');
  const result = await search([searchWorker()], world, { budget: 60 });
  expect(result).toMatchObject({ findings: [], coverage: { schedules: 60, harmful: 0, unfinished: 0 } });
  expect(result.coverage.merged).toBeGreaterThan(10);
  expect(await search([searchWorker(), searchWorker(), searchWorker()], world, { budget: 60 })).toEqual(result);
});

test('a cancelled search says how far it got', async () => {
  let sweeps = 0;
  const options = { onProgress: () => sweeps++, isCancelled: () => sweeps === 2 };
  expect((await search([searchWorker()], await practice('pair'), options)).coverage.schedules).toBe(2);
});

test('a run from a checkpoint has the same history as one from the start', async () => {
  const baseline = await baselineOf(await practice('drbd'));
  const pair: Pair = { first: freeze, second: { kind: 'reset', machine: 'node2' } };
  const { moments, checkpointAt } = await recoveryFrom(baseline, pair);
  expect(moments.length).toBeGreaterThan(15);
  for (const atMs of moments.filter((_, at) => at % 8 === 7)) {
    const [whole, forked] = [new Run(baseline), new Run(baseline, {}, checkpointAt(atMs))];
    expect(forked.elapsedMs).toBeGreaterThan(0);
    expect(await forked.play(scheduleOf(pair, atMs))).toEqual(await whole.play(scheduleOf(pair, atMs)));
    expect(forked.world.history).toEqual(whole.world.history);
  }
});

test('losing two of three nodes is no finding', async () => {
  const explorer = new Explorer(await baselineOf(await practice('trio')));
  const trial = await explorer.try({ first: freeze, second: { kind: 'power-off', machine: 'node2' } }, 1000);
  expect(trial).toMatchObject({ harms: [], excused: expect.arrayContaining([{ kind: 'stays-down', service: 'web' }]) });
});

test('a harmful schedule gets its window, its cause and a proved cure', async () => {
  const ask = searchWorker();
  await ask({ world: await after(practice('trio'), 'node1# pcs property set stonith-max-attempts=1') });
  const second = { kind: 'fence-outage', machine: 'node1' } as const;
  const leads = [{ chance: { seed: 5, leadMs: 700 }, first: freeze, second, atMs: 6000 }];
  const { findings: [finding] = [] } = await ask({ kind: 'stays-down', leads, findsCures: true });
  expect(finding?.when.en).toMatch(
    /^node1 freezes, then node1's power control fails briefly [\d.]+ to [\d.]+ s later\.$/,
  );
  expect(finding?.window?.toMs).toBeLessThan(15_000);
  expect(finding?.cause?.commands).toMatchObject([{ text: 'pcs property set stonith-max-attempts=' }]);
});

test("the outage after a kill ranges over its monitor's interval", async () => {
  const [outage] = (await resultOf(await practice('trio'), 'kill:vip')).outages;
  expect(((outage?.worstMs ?? 0) - (outage?.bestMs ?? 0)) / 1000).toBeCloseTo(10, 0);
});

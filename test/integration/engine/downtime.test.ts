import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { healthOf } from '../../../src/analysis/health/health';
import { Recording } from '../../../src/engine/playback/recording';
import { TimelineBranch } from '../../../src/engine/timeline/branch';
import { injectFault } from '../../../src/faults/inject';
import { sampleSizes } from '../../../src/kernel/test-runs';
import type { LabPromise } from '../../../src/lab/format/model';
import type { Comparison } from '../../../src/lab/grading/failure';
import { judgePromise } from '../../../src/lab/grading/promises';
import { promiseOf } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { downtimeAt } from '../../../src/views/account/account-view';
import { accountsOf } from '../../../src/views/account/accounts';
import { clientsOf } from '../../../src/views/client-probe';
import { downtimeIn } from '../../../src/views/tiles/outcome';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';

const TITLE = { ko: '', en: '' };

async function tested(start: string, setup: string, served: string, under: LabPromise['under']): Promise<Comparison> {
  const { run, simulation } = machinesOf(await startWorld(start, 1));
  await run('node1', setup);
  const promise = promiseOf({ served, under, within: 120 });
  const comparison = await judgePromise(promise, simulation.world, false);
  expect(comparison.isWorse, comparison.detail.en).toBe(false);
  return comparison;
}

/** What the counter shows at the end of the replay. */
function replayed({ moments }: Comparison) {
  const recording = new Recording({ trial: '', title: TITLE }, moments);
  const [end, ...earlier] = recording.upTo(recording.length) as [World, ...World[]];
  const [account] = accountsOf(end, earlier, moments[0].now);
  return account && downtimeAt(account, end.now)?.ms;
}

/** What the client's card shows after the same fault in the student's own cluster. */
async function byHand({ moments: [start], actions = [] }: Comparison) {
  const { runtime } = machinesOf({ ...start }).simulation;
  const branch = new TimelineBranch();
  branch.follow(runtime);
  await runtime.run(start.now + 1);
  for (const action of actions) if ('fault' in action) runtime.transact((world) => injectFault(world, action.fault));
  await runtime.run(start.now + 45_000);
  const outage = clientsOf(runtime.world, branch.leadingTo(runtime.world), healthOf).clients[0]?.lastOutage;
  return outage ? outage.to - outage.from : 0;
}

async function expectOneDowntime(comparison: Comparison): Promise<number> {
  const ms = downtimeIn(comparison.moments)?.ms ?? Number.NaN;
  const told = Number(/longest[^\d]*([\d.]+)/i.exec(comparison.detail.en)?.[1]);
  expect(Math.abs(told - ms / 1000), comparison.detail.en).toBeLessThanOrEqual(1);
  expect(replayed(comparison)).toBe(ms);
  // The hand is a millisecond late, and the figures are shown in tenths of a second.
  expect(Math.abs((await byHand(comparison)) - ms)).toBeLessThan(50);
  return ms;
}

test('a test whose first fault costs the client nothing reports the outage of its worst', async () => {
  const comparison = await tested('after-guest', 'pcs property set stonith-enabled=true', 'shop', ['split', 'freeze']);
  expect(await expectOneDowntime(comparison)).toBeGreaterThan(20_000);
});

for (const { size, options } of sampleSizes(1, 8))
  test(`a test, its replay and the same fault by hand have one downtime, in ${size} clusters`, options, async () => {
    const kinds = fc.constantFrom(...(['power-off', 'freeze', 'panic', 'isolate'] as const));
    const property = fc.property(kinds, fc.integer({ min: 0, max: 9 }), async (kind, delay) => {
      const setup = `pcs stonith update kvm pcmk_delay_base=${delay}s`;
      const ms = await expectOneDowntime(await tested('after-practice-trio', setup, 'web', [kind]));
      expect(ms).toBeGreaterThan(delay * 1000);
    });
    await fc.assert(property, { seed: 77, numRuns: size, endOnFailure: true });
  });

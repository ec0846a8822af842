import { describe, expect, test } from 'vitest';
import { type Baseline, baselineOf, forkOf } from '../../../src/analysis/stress/baseline';
import { Fork } from '../../../src/analysis/stress/fork';
import { Copy } from '../../../src/lab/grading/promises/copy';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Run } from '../../../src/search/run';
import type { World } from '../../../src/world/world';

async function pairWith(powerWait: number): Promise<Baseline> {
  const sandbox = forkOf(await startWorld('after-practice-pair', 1));
  const command = `pcs stonith update fence power_wait=${powerWait} && crm_resource --wait`;
  expect(await sandbox.type({ machine: 'node1', command })).toMatchObject({ status: 0 });
  return baselineOf(sandbox.world);
}

async function losePower(fork: Fork, msBeforePolling: number): Promise<void> {
  fork.dead.push('node1');
  fork.inject({ kind: 'power', machine: 'node1', action: 'off' });
  await fork.sandbox.wait(msBeforePolling);
}

function expectFencedOnceAndDead({ world: before }: Baseline, after: World): void {
  const fencings = after.history.filter(({ kind, time }) => kind === 'pacemaker.fenced' && time > before.now);
  expect(fencings.map(({ facts }) => facts.ok)).toEqual([true]);
  expect(after.machines.node1).toMatchObject({ power: 'off', boot: before.machines.node1?.boot });
}

// The firmware takes five seconds, so the agent looks before, as and after the machine would boot.
describe.each([2, 5, 12])('with power_wait=%i, a node that stays off is fenced', (powerWait) => {
  const offsets = [0, 1000, 2000, 3000, 4000];

  test('in the stress test, whenever it polls', async () => {
    const baseline = await pairWith(powerWait);
    for (const offset of offsets) {
      const fork = new Fork(baseline);
      await losePower(fork, offset);
      await fork.settle();
      expectFencedOnceAndDead(baseline, fork.world);
    }
  });

  test('in the trial of a promise, whenever it polls', async () => {
    const baseline = await pairWith(powerWait);
    for (const offset of offsets) {
      const copy = new Copy(baseline);
      await losePower(copy.fork, offset);
      for (let poll = 0; poll < 10; poll++) await copy.advance();
      expectFencedOnceAndDead(baseline, copy.fork.world);
    }
  });

  test('in the search', async () => {
    const baseline = await pairWith(powerWait);
    const run = new Run(baseline);
    const outcome = await run.play({ steps: [{ atMs: 0, action: { kind: 'power-off', machine: 'node1' } }] });
    expect(outcome?.harms).toEqual([]);
    expectFencedOnceAndDead(baseline, run.world);
  });
});

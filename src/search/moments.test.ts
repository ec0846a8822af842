import { expect, test } from 'vitest';
import type { Baseline } from '../analysis/stress/baseline';
import { RecoveryRecorder } from './moments';
import type { Run } from './run';

const SETTLED_MS = 600_000;
const CHANGE = 'resource.started';

/** A recovery with a history entry at each of these times. A checkpoint is only its time. */
function recoveryWith(entries: Record<number, string>) {
  const recorder = new RecoveryRecorder({ world: { sequence: 0 } } as Baseline);
  for (const [id, [time, kind]] of Object.entries(entries).entries()) {
    const world = { machines: {}, history: [{ id, kind }], sequence: id + 1 };
    recorder.instant({ world, elapsedMs: Number(time), checkpoint: () => time } as unknown as Run);
  }
  return recorder.finish({ elapsedMs: SETTLED_MS } as Run);
}

const recovery = recoveryWith({ 0: CHANGE, 300: 'unit.started', 5000: CHANGE, 5200: CHANGE });

test('the moments are each change, each second of a wait, and the settled cluster', () => {
  expect(recovery.moments).toEqual([0, 1000, 2000, 3000, 4000, 5000, 5200, SETTLED_MS]);
});

test('the passes take each moment once, from coarse to fine', () => {
  expect(recovery.passes).toEqual([[0, 5000, SETTLED_MS], [1000, 2000, 3000, 4000], [5200]]);
});

test.each([
  [0, '0'],
  [4999, '300'],
  [5000, '5000'],
])('a run to %i ms begins at the checkpoint of %s ms', (atMs, checkpoint) => {
  expect(recovery.checkpointAt(atMs)).toBe(checkpoint);
});

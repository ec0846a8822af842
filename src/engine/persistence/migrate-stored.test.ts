import { expect, test } from 'vitest';
import { asTranslated } from '../../text/translated';
import { isOutdated } from '../exam/tested-work';
import type { Checkpoint } from '../timeline/checkpoints';
import { migrateTest } from './migrate-stored';
import type { EarlierDowntime } from './stored-tiles';

const text = asTranslated('Failover');
const FAULT = { id: 'failover', title: text, verdict: 'passed', detail: text, watchedMs: 60_000 } as const;

test.each([
  [{ downtime: { ms: 12_300, isDown: false } }, 'back in 12 s'],
  [{ downtime: { ms: 0, isDown: false } }, 'no outage'],
  [
    { downtime: { ms: 12_300, isDown: false }, account: { harms: [{ kind: 'lost-writes', count: 3 }] } },
    '3 writes lost',
  ],
])('a pass that an earlier release has stored keeps what was measured: %j', (measured, outcome) => {
  const downtimes = [{ id: FAULT.id, ...measured } as unknown as EarlierDowntime];

  expect(migrateTest({ passed: true, faults: [FAULT], downtimes }, [])?.tiles).toMatchObject([
    { outcome: { en: outcome } },
  ]);
});

test('a stored test that names no work is current until the next change', () => {
  const step = (sequence: number) => ({ label: 'pcs', world: { sequence, now: 0 } }) as Checkpoint;
  const read = migrateTest({ passed: true, faults: [FAULT] }, [step(1)]) ?? expect.unreachable();

  expect(isOutdated(read, { all: [step(1)] })).toBe(false);
  expect(isOutdated(read, { all: [step(1), step(2)] })).toBe(true);
  expect(migrateTest(read, [step(1), step(2)])).toEqual(read);
});

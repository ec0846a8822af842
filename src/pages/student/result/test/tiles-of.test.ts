import { expect, test } from 'vitest';
import type { EarlierDowntime } from '../../../../engine/ports';
import { asTranslated } from '../../../../text/translated';
import { tilesOf } from './tiles-of';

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

  expect(tilesOf({ passed: true, faults: [FAULT], downtimes })).toMatchObject([{ outcome: { en: outcome } }]);
});

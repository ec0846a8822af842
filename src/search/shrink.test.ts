// docs/engineers/stress.md promises each finding its shortest schedule and its window.
import { describe, expect, test } from 'vitest';
import type { Explorer } from './explorer';
import type { Lead } from './finding';
import type { Pair } from './schedule';
import { shrink, windowOf } from './shrink';

const KIND = 'no-node-left';
const first = { kind: 'freeze', machine: 'a' } as const;
const second = { kind: 'reset', machine: 'b' } as const;
const chance = { seed: 1, leadMs: 0 };

/** A cluster that settles in ten seconds. Where it escapes the harm in question, it suffers another. */
function explorerWhere(isHarmful: (lead: Lead) => boolean): Explorer {
  const moments = Array.from({ length: 11 }, (_, seconds) => seconds * 1000);
  return {
    recovery: async () => ({ moments, passes: [moments.slice(0, -1), moments.slice(-1)] }),
    try: async (pair: Pair, atMs: number) => ({
      harms: [{ kind: isHarmful({ ...pair, atMs }) ? KIND : 'stays-down' }],
    }),
  } as unknown as Explorer;
}

describe('the shortest schedule', () => {
  const lead: Lead = { chance, first, second, atMs: 5000 };

  test.each<[string, (lead: Lead) => boolean, Lead | undefined]>([
    ['the first fault', (each) => each.first === first, { first, atMs: 0 }],
    ['the second fault', (each) => [each.first, each.second].includes(second), { first: second, atMs: 0 }],
    ['one fault and bad luck', (each) => each.chance === chance, { chance, first, atMs: 0 }],
    ['both faults', (each) => each.second === second, { first, second, atMs: 5000 }],
    ['both faults and bad luck', (each) => each.second === second && each.chance === chance, lead],
    ['something else', () => false, undefined],
  ])('of a harm that needs %s', async (_, isHarmful, expected) => {
    expect(await shrink(explorerWhere(isHarmful), lead, KIND)).toEqual(expected);
  });

  test('is never a repair alone', async () => {
    const repaired: Lead = { first, second: { kind: 'repair', of: first }, atMs: 5000 };
    const explorer = explorerWhere((each) => each.first !== first || each.second !== undefined);
    expect(await shrink(explorer, repaired, KIND)).toEqual(repaired);
  });
});

describe('the window around 5 s', () => {
  const between = (least: number, most: number) => expect.toSatisfy((ms: number) => ms >= least && ms <= most);
  const isInside = (ms: number) => ms >= 3300 && ms <= 6700;
  const start = between(3300, 3400);
  const end = between(6600, 6700);

  test.each<[string, (ms: number) => boolean, fromMs: unknown, toMs: unknown]>([
    ['has harmful ends, exact to a tenth of a second', isInside, start, end],
    ['leaves out an earlier window', (ms) => isInside(ms) || ms <= 1500, start, end],
    ['leaves out a later window', (ms) => isInside(ms) || ms >= 8500, start, end],
    ['may begin with the first fault', (ms) => ms <= 6700, 0, end],
    ['has no end if the settled cluster is harmed too', (ms) => ms >= 3300, start, null],
    ['may end just before the cluster settles', (ms) => ms <= 9600, 0, between(9500, 9600)],
    ['may be one instant', (ms) => ms === 5000, 5000, 5000],
  ])('%s', async (_, isHarmful, fromMs, toMs) => {
    const explorer = explorerWhere(({ atMs }) => isHarmful(atMs));
    expect(await windowOf(explorer, { first, second, atMs: 5000 }, KIND)).toEqual({ fromMs, toMs });
  });
});

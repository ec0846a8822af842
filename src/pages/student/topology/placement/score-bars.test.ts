import { expect, test } from 'vitest';
import { addScores, INFINITY } from '../../../../pacemaker/scheduler/model/score';
import type { LostScore, TermView } from '../../../../views/placement/placement-view';
import { cancelledPart, nameLifts, scoreBarsOf, scoreText } from './score-bars';

const location = (value: number): TermView => ({ kind: 'preference', value });
const stickiness = (value: number): TermView => ({ kind: 'stickiness', value });

function barsOf(nodes: readonly (readonly TermView[])[], lost?: LostScore) {
  const scores = nodes.map((terms, at) => ({
    machine: `node${at + 1}`,
    total: terms.reduce((total, { value }) => addScores(total, value), 0),
    terms,
    isRuledOut: false,
    isChosen: at === 0,
  }));

  return scoreBarsOf({ resource: 'web', isPromotion: false, scores, lost });
}

const lengthsOf = (bars: ReturnType<typeof barsOf>) => bars.map(({ segments }) => segments.map(({ length }) => length));

test('stickiness stands on the other terms, and all bars share one scale', () => {
  const bars = barsOf([[stickiness(300), location(100)], [location(200)]]);

  expect(bars[0]?.segments.map(({ kind }) => kind)).toEqual(['preference', 'stickiness']);
  expect(lengthsOf(bars)).toEqual([[0.25, 0.75], [0.5]]);
});

test('a deduction cancels its share of the bar, and -INFINITY all of it', () => {
  const bars = barsOf([
    [location(200), location(-150)],
    [location(100), location(-INFINITY)],
  ]);

  expect(bars.map(({ cancelled }) => cancelled)).toEqual([0.75, 0.5]);
  expect(bars.map(cancelledPart)).toEqual([
    { left: '25%', width: '75%' },
    { left: '0%', width: '50%' },
  ]);
  expect(bars.map(({ deduction }) => scoreText(deduction?.value ?? 0))).toEqual(['−150', '−∞']);
});

test('INFINITY is longer than every finite score, and no finite deduction shortens it', () => {
  const bars = barsOf([[location(500)], [location(INFINITY), location(-999_999)]]);

  expect(lengthsOf(bars)).toEqual([[0.625], [1]]);
  expect(bars[1]?.cancelled).toBe(0);
});

test('the stickiness that was not enough stays on the node that lost', () => {
  const bars = barsOf([[location(300), stickiness(100)], [location(100)]], {
    machine: 'node2',
    total: 200,
    stickiness: 100,
  });

  expect(bars.map(({ lost }) => lost?.length)).toEqual([undefined, 0.25]);
});

test('names keep clear of the line and of each other', () => {
  expect(nameLifts([40, 40])).toEqual([0, 0]);
  expect(nameLifts([1, 4])).toEqual([8, 22.5]);
});

import { expect, test } from 'vitest';
import { outcomeOf } from './outcome';

const TEXT = { ko: '', en: '' };
const GOAL = { level: 'required', text: TEXT, latched: false } as const;
const goals = [
  { ...GOAL, id: 'task', weight: 10 },
  { ...GOAL, id: 'keep', weight: 0, penalty: 100 },
];

test.each([
  ['met', undefined, 'met', true, 'met', 10],
  ['unmet', 0.5, 'met', true, 'partlyMet', 5],
  ['met', undefined, 'unmet', true, 'unmet', 0],
  ['met', undefined, 'unmet', false, 'met', 10],
] as const)('a task %s (credit %s) with a guard %s (alone: %s) is %s', (task, credit, keep, isAlone, state, points) => {
  const verdicts = [
    { goal: 'task', verdict: task, credit, reason: TEXT },
    { goal: 'keep', verdict: keep, reason: TEXT },
  ];

  expect(outcomeOf({ goals, verdicts }, 'task', isAlone)).toEqual({ state, points, of: 10 });
});

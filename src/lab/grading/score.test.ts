import { describe, expect, test } from 'vitest';
import { countedGoals, covers, isScored, metCount, rankOf, scoreOf, topicScores } from './score';

const required = (id: string, weight?: number) => ({ id, level: 'required', weight }) as const;
const extended = (id: string, weight?: number) => ({ id, level: 'extended', weight }) as const;
const met = (...ids: string[]) => ids.map((goal) => ({ goal, verdict: 'met' }));
const exam = (verdicts: Record<string, string>) => ({
  faults: Object.entries(verdicts).map(([id, verdict]) => ({ id, verdict })),
});

describe('goals', () => {
  const goals = [required('a'), required('b', 3), extended('c', 2)];

  test('earn their weights, and only the required ones decide', () => {
    expect(scoreOf(goals, met('b', 'a'))).toEqual({ points: 4, of: 6, passed: true });
    expect(scoreOf(goals, met('b', 'c'))).toEqual({ points: 5, of: 6, passed: false });
    expect(scoreOf(goals, [])).toEqual({ points: 0, of: 6, passed: false });
  });

  test.each(['unmet', 'unsettled'])(
    'that are %s earn their partial credit, in hundredths, and do not pass',
    (verdict) => {
      const verdicts = [...met('b'), { goal: 'a', verdict, credit: 2 / 3 }, { goal: 'c', verdict }];
      expect(scoreOf(goals, verdicts)).toEqual({ points: 3.67, of: 6, passed: false });
    },
  );
});

describe('trials', () => {
  const goals = [required('a')];
  const trials = [
    { id: 'plug', weight: 2 },
    { id: 'split', weight: 5 },
  ];

  test('must all be passed, where there is no pass mark', () => {
    expect(scoreOf(goals, met('a'), trials, exam({ plug: 'passed', split: 'passed' }))).toEqual({
      points: 8,
      of: 8,
      passed: true,
    });
    expect(scoreOf(goals, met('a'), trials, exam({ plug: 'failed', split: 'passed' }))).toEqual({
      points: 6,
      of: 8,
      passed: false,
    });
  });

  test('earn nothing before the exam, or by the result of another trial', () => {
    for (const result of [null, exam({ other: 'passed' })])
      expect(scoreOf(goals, met('a'), trials, result)).toEqual({ points: 1, of: 8, passed: false });
  });

  test('earn nothing while a required goal is open', () => {
    expect(scoreOf(goals, [], trials, exam({ plug: 'passed', split: 'passed' }), 50)).toEqual({
      points: 0,
      of: 8,
      passed: false,
    });
  });

  test('may fail where the pass mark is reached without them', () => {
    expect(scoreOf(goals, met('a'), trials, exam({ plug: 'failed', split: 'passed' }), 75).passed).toBe(true);
  });
});

describe('the pass mark', () => {
  test.each([
    [69, true],
    [70, true],
    [71, false],
  ])('of %d %% with 7 of 10 points: %s', (mark, passed) => {
    expect(scoreOf([extended('a', 7), extended('b', 3)], met('a'), [], null, mark).passed).toBe(passed);
  });

  test('is not missed by a rounding error', () => {
    const goals = [extended('a', 0.7), extended('b', 0.1), extended('c', 0.2)];
    expect(scoreOf(goals, met('a', 'b'), [], null, 80)).toEqual({ points: 0.8, of: 1, passed: true });
  });

  test('does not excuse a required goal', () => {
    expect(scoreOf([required('a'), extended('b', 9)], met('b'), [], null, 50).passed).toBe(false);
  });
});

test('a topic has the points of its own goals', () => {
  const title = { ko: '주제', en: 'Topic' };
  const goals = [{ ...required('a', 2), topic: 'x' }, { ...required('b', 3), topic: 'x' }, required('c')];
  expect(topicScores({ goals, topics: [{ id: 'x', title }] }, met('a', 'c'))).toEqual([
    { id: 'x', title, points: 2, of: 5 },
  ]);
  expect(topicScores({ goals }, met('a'))).toEqual([]);
});

test.each([
  [[{}, { weight: 1 }, { guard: true, weight: 0 }], false],
  [[{}, { weight: 2 }], true],
  [[{ guard: true, weight: 1 }], true],
  [[{ partial: true }], true],
])('points tell more than the count of goals for %j: %s', (goals, scored) => {
  expect(isScored(goals)).toBe(scored);
});

test('a guard counts as progress only if it carries points', () => {
  const goals = [{ id: 'plain' }, { id: 'guard', guard: true, weight: 0 }, { id: 'scored', guard: true, weight: 2 }];
  expect(countedGoals(goals).map(({ id }) => id)).toEqual(['plain', 'scored']);
});

test('a latent guard counts as progress if nothing else does', () => {
  const guards = [
    { id: 'latent', guard: true, latent: true },
    { id: 'guard', guard: true },
  ];

  expect(countedGoals(guards).map(({ id }) => id)).toEqual(['latent']);
  expect([false, true].map((isPassed) => metCount(guards, [{ goal: 'latent', verdict: 'met' }], isPassed))).toEqual([
    0, 1,
  ]);
  expect(countedGoals([...guards, { id: 'plain', guard: false }]).map(({ id }) => id)).toEqual(['plain']);
});

test('an optional question counts as progress only if it carries points', () => {
  const goals = [
    { id: 'required', question: {}, level: 'required' },
    { id: 'optional', question: {}, level: 'optional' },
    { id: 'scored', question: {}, level: 'optional', weight: 1 },
  ];
  expect(countedGoals(goals).map(({ id }) => id)).toEqual(['required', 'scored']);
});

test('a trial’s penalty is taken until it has passed', () => {
  const trials = [
    { id: 'plug', weight: 4 },
    { id: 'weaknesses', weight: 0, penalty: 50 },
  ];
  const pointsAfter = (verdicts: Record<string, string>) => scoreOf([], [], trials, exam(verdicts)).points;

  expect(pointsAfter({ plug: 'passed', weaknesses: 'failed' })).toBe(2);
  expect(pointsAfter({ plug: 'passed', weaknesses: 'passed' })).toBe(4);
  expect(scoreOf([required('a', 2)], [{ goal: 'a', verdict: 'met' }], trials, null).points).toBe(1);
});

test('a trial without points must be passed, unless the stored test is older than it', () => {
  const trials = [
    { id: 'plug', weight: 1 },
    { id: 'weaknesses', weight: 0 },
  ];
  const plug = { id: 'plug', verdict: 'passed' };
  expect(scoreOf([], [], trials, { faults: [plug] }).passed).toBe(true);
  expect(scoreOf([], [], trials, { faults: [plug, { id: 'weaknesses', verdict: 'failed' }] }).passed).toBe(false);
  expect(scoreOf([], [], trials.slice(1), null).passed).toBe(false);
});

test.each([
  [['half', 'fifth'], 10],
  [['half'], 8],
  [[], 5],
])('the largest penalty of the unmet goals counts: with %j met, %i points remain', (kept, points) => {
  const goals = [
    extended('work', 10),
    { ...extended('half', 0), penalty: 50 },
    { ...extended('fifth', 0), penalty: 20 },
  ];

  expect(scoreOf(goals, met('work', ...kept))).toMatchObject({ points, of: 10 });
});

describe('the rank of a result', () => {
  const complete = (points: number) => rankOf({ passed: true, points, of: 8 });
  const unfinished = (points: number) => rankOf({ passed: false, points, of: 8 });

  test('keeps the values that browsers have stored', () => {
    expect([unfinished(2), complete(6)]).toEqual([0.25, 1.75]);
    expect(rankOf({ passed: true, points: 0, of: 0 })).toBe(1);
  });

  test.each([
    ['the same result', unfinished(4), unfinished(4), true],
    ['a result with more points', unfinished(4), unfinished(5), false],
    ['a complete result with fewer points', complete(4), complete(0), true],
    ['unfinished work with as many points', complete(4), unfinished(4), true],
    ['unfinished work with more points', complete(0), unfinished(4), false],
    ['a complete result, while unfinished itself', unfinished(7), complete(4), false],
  ])('tells whether it replaces %s', (_, rank, other, replaces) => {
    expect(covers(rank, other)).toBe(replaces);
  });
});

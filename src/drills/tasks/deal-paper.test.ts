import { describe, expect, test } from 'vitest';
import { EXAM_MINUTES, type ExamPlan, TASK_EDITION } from './code';
import { Deck } from './deal-paper';
import { examFaults } from './exam-faults';
import { builtInKinds } from './library';
import { seriesStartOf } from './series';
import { overlapOf, varietyOf } from './variety';

const LIBRARY = builtInKinds();
const SECRET = '0123456789abcdef'.repeat(2);
const DEFAULT: ExamPlan = { edition: TASK_EDITION, seed: 1, minutes: EXAM_MINUTES.usual, skills: [], secret: SECRET };

function papersOf(plan: ExamPlan, start = 0) {
  const deck = new Deck(LIBRARY, plan);
  return Array.from({ length: 40 }, (_, at) => deck.deal(start + at + 1));
}

/** How often each name occurs, the most frequent first. */
const countsOf = (names: readonly string[]) =>
  [...new Set(names)].map((name) => names.filter((other) => other === name).length).sort((x, y) => y - x);

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

describe.each([30, 60, 90])('40 papers of %i minutes, in each of 20 exams', (minutes) => {
  const exams = Array.from({ length: 20 }, (_, seed) =>
    papersOf({ ...DEFAULT, minutes, seed, secret: String(seed).padStart(32, '0') }, seriesStartOf(seed * 100_000_000)),
  );

  test('no fault is in more than five, and those of any five are in at most a quarter of the rest', () => {
    for (const papers of exams) {
      const counts = countsOf(papers.map(({ cause }) => cause.id));

      expect(counts[0]).toBeLessThanOrEqual(5);
      expect(sum(counts.slice(0, 5)) - 5).toBeLessThanOrEqual(35 / 4);
    }
  });

  test('they have as many tasks, of a similar length in all, but of different kinds', () => {
    for (const papers of exams) {
      const lengths = papers.map(({ kinds }) => sum(kinds.map((kind) => kind.minutes)));
      const choices = papers.map(({ kinds }) => kinds);

      expect(new Set(choices.map(({ length }) => length)).size).toBe(1);
      expect(Math.min(...lengths) / Math.max(...lengths)).toBeGreaterThan(0.73);
      expect(overlapOf(choices)).toBeLessThan(minutes === EXAM_MINUTES.usual ? 0.45 : 0.65);
    }
  });

  test('their tasks and faults fit their cluster and each other', () => {
    for (const { base, kinds, cause } of exams.flat()) {
      const { clashesWith } = examFaults().find(({ id }) => id === cause.id)!;
      const claims = kinds.flatMap(({ id, touches = [] }) => [...new Set([id, ...touches])]);

      expect([cause, ...kinds].filter(({ bases }) => !bases.includes(base))).toEqual([]);
      expect(kinds.filter(clashesWith)).toEqual([]);
      expect(claims).toEqual([...new Set(claims)]);
    }
  });
});

test('every paper asks for the chosen skills', () => {
  const skills = ['fencing', 'placement', 'quorum'] as const;

  for (const { kinds } of papersOf({ ...DEFAULT, skills }))
    expect(kinds.map(({ skill }) => skill)).toEqual(expect.arrayContaining([...skills]));
});

test.each([
  ['without the secret', { ...DEFAULT, secret: undefined }, 0],
  ['in another series', DEFAULT, seriesStartOf(1_000_000)],
])('%s, the same seed gives other sites and deals the faults in another order', (_case, plan, start) => {
  const real = papersOf(DEFAULT);
  const guessed = papersOf(plan, start);

  expect(real.filter(({ seed }, at) => seed === guessed[at]?.seed)).toEqual([]);
  expect(real.filter(({ cause }, at) => cause === guessed[at]?.cause).length).toBeLessThan(8);
});

test.each([
  [[], false],
  [['fencing'], true],
  [['services'], true],
] as const)('whether the choice for the skills %j is narrow', (skills, isNarrow) => {
  expect(varietyOf(LIBRARY, { ...DEFAULT, skills }).isNarrow).toBe(isNarrow);
});

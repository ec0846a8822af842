import { expect, test } from 'vitest';
import type { Goal } from '../../../../engine/ports';
import type { LabView } from '../../../../engine/view';
import { parseSections } from '../../../shared/markdown/blocks';
import { passagesOf } from './passages';
import { firstPosition, followProgress, lastDoneStep, planOf, skippedStep, stateOf } from './plan';

const text = { ko: '', en: '' };
const GOALS: Goal[] = [
  { id: 'a', level: 'required', text, latched: false },
  { id: 'guess', level: 'extended', text, latched: false, question: { choices: [] } },
  { id: 'b', level: 'required', text, latched: false },
];
const GUIDE =
  '# Lab\nWhy.\n## A\n<!-- goals: a -->\n## Guess\n<!-- goals: guess -->\n## B\n<!-- goals: b -->\n## Test\n';
const steps = planOf(parseSections(GUIDE), GOALS)?.steps ?? [];

function labWith(met: string[], rest: Partial<LabView> = {}): LabView {
  const verdicts = GOALS.map(
    ({ id }) => ({ goal: id, verdict: met.includes(id) ? 'met' : 'unmet', reason: text }) as const,
  );
  return { id: 'lab', machines: [], goals: GOALS, verdicts, hints: [], exam: null, ...rest };
}
const statesIn = (lab: LabView) => steps.map((step) => stateOf(step, lab));

test('headings make steps of a text with commands or goals, and of no other', () => {
  expect(steps.map(({ title }) => title)).toEqual(['A', 'Guess', 'B', 'Test']);
  expect(planOf(parseSections('## One\n```sh node1\nls\n```\n## Two\n'), [])?.steps).toHaveLength(2);
  expect(planOf(parseSections('## Task\nDo it.\n## Notes\nSome.'), [])).toBeNull();
});

test('a prediction neither holds up nor ticks its step, and a fault leaves a step done', () => {
  expect(statesIn(labWith(['a']))).toEqual(['done', 'reading', 'open', 'reading']);
  const lab = labWith([], { answers: { guess: 'wrong' }, ticks: [{ goal: 'a', kind: 'kept' }] });
  expect(statesIn(lab)).toEqual(['held', 'reading', 'open', 'reading']);
  expect(lastDoneStep(steps, lab)).toBe(0);
});

test('a goal that holds ahead of its turn is no progress', () => {
  expect(lastDoneStep(steps, labWith(['b']))).toBe(-1);
  expect(lastDoneStep(steps, labWith(['a', 'b']))).toBe(2);
});

test('a step that holds back later ticks is named once the student has reached the steps of those', () => {
  const lab = labWith(['b'], { ticks: [{ goal: 'b', kind: 'early' }] });
  expect([0, 1].map((furthest) => skippedStep(steps, lab, furthest))).toEqual([null, null]);
  expect(skippedStep(steps, lab, 3)).toEqual({ step: 'A', waiting: 1 });
  expect(skippedStep(steps, labWith(['b']), 3)).toBeNull();
  expect(skippedStep(steps, labWith(['a', 'b']), 3)).toBeNull();
});

test('in the whole text, such a step is named when no other is left', () => {
  const last: Goal = { id: 'c', level: 'required', text, latched: false };
  const lab = labWith(['b'], { ticks: [{ goal: 'b', kind: 'early' }] });
  expect(skippedStep(steps, lab)).toEqual({ step: 'A', waiting: 1 });
  expect(skippedStep([...steps, { title: 'C', blocks: [], goals: [last] }], lab)).toBeNull();
});

test('a step stays open until a later one is done, and a lost tick moves nothing', () => {
  const done = followProgress(firstPosition(-1, 4), 0);
  expect(done.open).toBe(0);
  const ahead = followProgress(done, 2);
  expect(ahead).toMatchObject({ open: 2, furthest: 2 });
  expect(followProgress(ahead, -1).open).toBe(2);
  expect([firstPosition(0, 4).open, firstPosition(3, 4).open]).toEqual([1, 3]);
});

test('a question comes before the command that would answer it', () => {
  const cut = (markdown: string, isGraded: boolean) =>
    passagesOf(parseSections(markdown)[0]?.blocks ?? [], isGraded).map(({ blocks, question }) => [
      ...blocks.map(({ kind }) => kind),
      question,
    ]);
  expect(cut('Which?\n```sh node1\nls\n```\n<details><summary>Answer</summary>\n\nThis.\n</details>', false)).toEqual([
    ['html', 'open'],
    ['command', 'details', undefined],
  ]);
  const marked = 'Why.\n\n<!-- question -->\n\nResult.';
  expect(cut(marked, true)).toEqual([
    ['html', 'graded'],
    ['html', undefined],
  ]);
  expect(cut(marked, false)).toEqual([
    ['html', 'open'],
    ['html', undefined],
  ]);
});

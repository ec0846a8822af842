import { expect, test } from 'vitest';
import type { TaskKey } from '../../../drills/tasks/key';
import { causesOfGoal } from '../../../lab/grading/hint';
import { finalRequirements, openRequirements } from './requirements';

const text = (en: string) => ({ ko: en, en });
const GOAL = { level: 'required', text: text(''), latched: false } as const;
const goals = [
  { ...GOAL, id: 'task', weight: 10 },
  { ...GOAL, id: 'keep', weight: 0, penalty: 100, guard: true },
];

const ANSWER = { title: text(''), explanation: text(''), solution: [] };
const TASK: TaskKey = { tasks: [{ ...ANSWER, goal: 'task', kind: '', isOwnKind: false, skill: '', hint: text('') }] };
const EXAM: TaskKey = { ...TASK, fault: { ...ANSWER, goal: 'fault', cause: '', topic: 'fencing' } };

function graded(task: 'met' | 'unmet', keep: 'met' | 'unmet', credit?: number) {
  const verdicts = [
    { goal: 'task', verdict: task, credit, reason: text('too slow') },
    { goal: 'keep', verdict: keep, reason: text('the files differ') },
  ];
  return { goals, verdicts };
}

test('a task has its points', () => {
  expect(finalRequirements(graded('met', 'met'), TASK)).toMatchObject([{ state: 'met', points: 10, seen: [] }]);
  expect(finalRequirements(graded('unmet', 'met', 0.5), TASK)).toMatchObject([{ state: 'partlyMet', points: 5 }]);
});

test('a task that breaks a guard is not done, and the guard is what gets explained', () => {
  expect(finalRequirements(graded('met', 'unmet'), TASK)).toMatchObject([
    { state: 'unmet', points: 0, seen: [text('the files differ')], subject: causesOfGoal('keep') },
  ]);
});

test('an exam lists a guard only if it is broken, and before what was done', () => {
  expect(finalRequirements(graded('met', 'met'), EXAM)).toMatchObject([{ id: 'task' }]);
  expect(finalRequirements(graded('met', 'unmet'), EXAM)).toMatchObject([
    { id: 'keep', blocksPass: true },
    { id: 'task', state: 'met', points: 10 },
  ]);
});

test('unfinished work shows its first open goal, unless that is hidden', () => {
  const lab = graded('unmet', 'unmet');

  expect(openRequirements(lab)).toMatchObject([{ id: 'task' }]);
  expect(openRequirements({ ...lab, goals: goals.map((goal) => ({ ...goal, hidden: true })) })).toEqual([]);
});

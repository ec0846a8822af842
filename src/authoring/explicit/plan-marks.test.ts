import { expect, test } from 'vitest';
import type { StepResult } from '../build/run';
import { planOf } from './plan';
import { planMarks } from './plan-marks';
import { readExplicit } from './read';

const HEAD = '---\nquorate:\n  version: 1\n  unconfirmed: true\n  nodes: [oak, elm, ash]\n---\n# Title';
const ALL = 'oak,elm,ash';

const exerciseOf = (...parts: string[]) => readExplicit([HEAD, ...parts].join('\n\n'));
const block = (machines: string) => `\`\`\`sh ${machines} ask=machine\nuseradd kim\n\`\`\``;
const marksOf = (...parts: string[]) => planMarks(exerciseOf(...parts), []).steps;

test.each([
  ['On every node except ash:', ALL],
  ['On all three nodes:', ALL],
  ['On oak we are done. Now add the account of the database:', 'oak'],
  ['라이선스가 있는 두 노드에서 계정을 만듭니다.', ALL],
])('machines that are read from "%s" are marked', (words, machines) => {
  expect(marksOf(words, block(machines))).toEqual([['machines']]);
});

test('machines that the fence states are not marked', () => {
  expect(marksOf('Add the account:', '```sh oak\nuseradd kim\n```')).toEqual([[]]);
});

function gapsAfter(machines: string, ...parts: string[]): string[] {
  const exercise = exerciseOf('You have three nodes.', 'Add kim.', block(machines), ...parts);
  const { gaps } = planMarks(exercise, []);
  return planOf(exercise.cells).flatMap(({ line, text }) => (gaps.includes(line) ? text : []));
}

test('a paragraph among the steps is a gap, unless it plainly asks for no work', () => {
  const others = ['## Next', '| a | b |', 'Why is that?', 'You should see three votes.'];

  expect(gapsAfter('oak', ...others, 'Add lee too.')).toEqual(['Add lee too.']);
});

test('a command in a sentence is marked, whether it is played or shown', () => {
  const marks = marksOf('Add `useradd kim`<!-- sh oak ask=run -->.', 'Not `id kim`<!-- sh oak show ask=run -->.');

  expect(marks).toEqual([['run'], ['shown']]);
});

test('a step that changes something under an optional heading is marked', () => {
  const stated = '```sh oak\nuseradd kim\n```';
  const exercise = exerciseOf(stated, '## Bonus', stated);
  const results = exercise.steps.map(({ reading }): StepResult => ({ state: 'changed', outputs: [], reading }));

  expect(planMarks(exercise, results).steps).toEqual([[], ['optional']]);
});

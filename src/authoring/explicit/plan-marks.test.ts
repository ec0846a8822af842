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
  ['On the two licensed nodes, add the account:', ALL],
  ['On both nodes:', ALL],
  ['On every node except ash:', ALL],
  ['The nodes are oak, elm and ash. Add the account where the worker may run:', ALL],
  ['On oak and elm:', ALL],
  ['Add the account:', ALL],
  ['Add the account:', 'oak'],
  ['라이선스가 있는 두 노드에서 계정을 만듭니다.', ALL],
])('the machines of "%s" are a guess if they are %s', (words, machines) => {
  expect(marksOf(words, block(machines))).toEqual([['machines']]);
});

test.each([
  ['On all three nodes:', ALL],
  ['On oak and `elm`, add the account:', 'oak,elm'],
  ['## On the server elm', 'elm'],
  ['모든 노드에서 계정을 만듭니다.', ALL],
])('"%s" states %s', (words, machines) => {
  expect(marksOf(words, block(machines))).toEqual([[]]);
});

test('stated machines hold until the next numbered step', () => {
  const marks = marksOf('1. On elm:', block('elm'), 'and then:', block('elm'), '2. Go on:', block('elm'));

  expect(marks).toEqual([[], [], ['machines']]);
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

test('a request to repeat is a gap, unless all of it is played', () => {
  expect(gapsAfter(ALL, 'Repeat on the other nodes.')).toEqual([]);
  expect(gapsAfter('oak', 'Repeat on the other nodes.')).toHaveLength(1);
  expect(gapsAfter(ALL, 'Repeat on the other licensed node.')).toHaveLength(1);
  expect(gapsAfter(ALL, 'Repeat on the other nodes, but with lee.')).toHaveLength(1);
});

test('a command in a sentence is marked, unless a list gives it plainly', () => {
  const command = '`useradd kim`<!-- sh oak ask=run -->';

  expect(marksOf(`- Add kim: ${command}`, `Some use ${command} for that.`)).toEqual([[], ['run']]);
});

test('a step that changes something under an optional heading is marked', () => {
  const stated = '```sh oak\nuseradd kim\n```';
  const exercise = exerciseOf(stated, '## Bonus', stated);
  const results = exercise.steps.map(({ reading }): StepResult => ({ state: 'changed', outputs: [], reading }));

  expect(planMarks(exercise, results).steps).toEqual([[], ['optional']]);
});

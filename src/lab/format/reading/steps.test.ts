import { expect, test } from 'vitest';
import { problemText } from '../problem';
import { problemsOf } from '../read-lab';
import { labRevision } from '../revision';

const goal = (id: string, more = '') =>
  `  - {id: ${id}, text: {ko: 가, en: a}, checks: [{holds: idle, otherwise: {ko: 가, en: a}}]${more}}`;
const YAML = [
  'id: tiny\ntitle: {ko: 가, en: a}\nworld: bare\nmachines: [node1]\nunaided: true\ngoals:',
  goal('name'),
  goal('address'),
  goal('data', ', guard: true'),
].join('\n');

const labWith = (en: string, ko = en) => ({ 'lab.yaml': YAML, 'en.md': en, 'ko.md': ko, 'solution.sh': 'node1# true' });
const problems = (en: string, ko = en) => problemsOf(labWith(en, ko)).map((each) => problemText(each, 'en'));

test('linking steps to goals is accepted, and makes no new revision', () => {
  const text = '## One\n<!-- goals: name -->\n\n## Two\r\n\r\n<!-- goals: address -->\r\n';
  expect(problems(text)).toEqual([]);
  expect(labRevision(labWith(text))).toBe(labRevision(labWith('## One')));
});

test.each([
  ['## One\n<!-- goals: name, adress -->', 'en.md:2: there is no goal adress → write address'],
  ['## One\n<!-- goals: data -->', 'en.md:2: data is a guard'],
  ['## One\n<!-- goals: name -->\n## Two\n<!-- goals: name -->', 'en.md:4: name already belongs to a step'],
  ['## One\nText.\n<!-- goals: name -->', 'en.md:3: this links no step to a goal'],
  ['## One\n<!-- goals: -->', 'en.md:2: this links no step to a goal'],
  ['```sh node1,node2,node3\necho {{a|b}}\n```', 'en.md:2: this command is for 3 machines'],
])('%j is rejected', (text, problem) => {
  expect(problems(text)).toContainEqual(expect.stringContaining(problem));
});

test('both languages must link the same steps', () => {
  expect(problems('## One\n<!-- goals: name -->', '## 하나')).toEqual([
    expect.stringContaining('ko.md:1: the steps have other goals than in en.md'),
  ]);
});

test('the notation means nothing inside a code block, or for a single machine', () => {
  expect(problems('````\n```\n<!-- goals: nothing -->\n````\n```sh node1\necho {{a|b}}\n```')).toEqual([]);
});

import { expect, test } from 'vitest';
import { problemText } from '../../../src/lab/format/problem';
import type { Demand } from '../../../src/lab/prover/demands';
import { requirementsOf } from '../../../src/lab/prover/requirements/read';
import { checkSteps } from '../../../src/lab/steps/check-steps';
import { obstaclesToBegin } from '../../../src/lab/steps/enter';
import { DAY_YAML, dayCatalogue, NEW_ADDRESS } from './day';

async function check(
  changed: Record<string, string>,
  steps?: string[],
  only: Demand[] = ['nothing', 'solution', 'near-miss'],
) {
  const catalogue = dayCatalogue(changed);
  const proof = await checkSteps(await catalogue.files('day'), {
    find: (id) => catalogue.lab(id),
    only,
    steps,
  });
  const problems = proof.findings.flatMap((finding) => finding.problems).map((each) => problemText(each, 'en'));

  return { proof, problems };
}

test('the parts can be read by their ids, and are not listed as labs', async () => {
  const catalogue = dayCatalogue();

  expect(catalogue.labs.map(({ id }) => id)).toEqual(['spare-address']);
  expect(catalogue.parts.map(({ id }) => id)).toEqual([
    'day--notes--slides',
    'day--notes',
    'day--address--slides',
    'day--address',
  ]);
  expect(catalogue.has('day--dinner')).toBe(false);
  expect((await catalogue.lab('day--address')).after).toBe('day--address--slides');
});

test('an exercise takes its lab with the replacements, without the set-up and the guided text', async () => {
  const lab = await dayCatalogue().lab('day--address');

  expect(lab.goals.map(({ id, text }) => [id, text.en])).toEqual([
    ['runs', 'spare has 192.168.90.201.'],
    ['earlier', 'What you built earlier goes on working.'],
  ]);
  expect(lab.before).toBeNull();
  expect(lab.text.en).toBe('# Beside the website\n\n## What to do\n\nProvide 192.168.90.201.');
  expect(lab.text.ko).toBe(lab.text.en);
});

test('a requirement is left out with the goal that checks it', async () => {
  const requirements = `- {says: Provide, without: create, fails: runs}
- {says: Tidy up, append: 'node1# touch leftover', fails: tidy}`;
  const lab = await dayCatalogue({ 'spare-address/wrong/requirements.yaml': requirements }).lab('day--address');

  expect(requirementsOf(lab).map(({ fails }) => fails)).toEqual(['runs']);
});

test.each([
  ['', ['built']],
  ['unscored: [tidy]', []],
])('a goal that is met already keeps an exercise from beginning, unless it is unscored: %s', async (field, kinds) => {
  const catalogue = dayCatalogue({ 'day/lab.yaml': DAY_YAML.replace('without: [tidy]', field) });
  const exercise = await catalogue.load('day--address');

  const obstacles = await obstaclesToBegin(exercise.lab, await exercise.start(1));
  expect(obstacles.map(({ kind }) => kind)).toEqual(kinds);
});

test('an unscored goal may be met at the checkpoint', async () => {
  const { problems } = await check({ 'day/lab.yaml': DAY_YAML.replace('without: [tidy]', 'unscored: [tidy]') });

  expect(problems).toEqual([]);
});

test('every part is proved from its checkpoint', async () => {
  const { proof, problems } = await check({});

  expect(problems).toEqual([]);
  expect(proof.findings.find(({ kind }) => kind === 'near-miss')).toMatchObject({
    demand: "address, exercise: wrong/stops-website.sh doesn't pass",
    goals: ['earlier'],
  });
});

test.each([
  [NEW_ADDRESS, []],
  [
    `pcs resource delete website; ${NEW_ADDRESS}`,
    [expect.stringMatching(/delete website.* break the guard earlier: web /)],
  ],
])('a hint must leave the earlier services working, unless an attempt has broken them: %s', async (type, expected) => {
  const hint = `{goal: runs, nudge: Look., diagnosis: It is missing., command: {machine: node1, type: ${type}}}`;
  const { problems } = await check({ 'day/lab.yaml': `${DAY_YAML}      hints: [${hint}]\n` }, ['address'], ['hints']);

  expect([...new Set(problems)]).toEqual(expected);
});

test('an exercise that its slides have already done is not proved', async () => {
  const slides = { 'day/steps/notes/slides.sh': 'node1# mkdir notes; touch notes/today\n' };

  expect((await check(slides, ['notes'])).problems).toEqual([expect.stringMatching(/^lab\.yaml:10: .*note/)]);
});

test.each([
  ['lab: spare-address', 'lab: spare-adress', /^lab\.yaml:19: there is no lab spare-adress/],
  ['192.168.90.200:', '192.168.90.222:', /^lab\.yaml:20: .*spare-address has no 192\.168\.90\.222/],
  ['192.168.90.200: 192.168.90.201', "'settling:': 'settle:'", /^\.\.\/spare-address\/lab\.yaml:7: /],
  ['[tidy]', '[tdy]', /^lab\.yaml:21: .*spare-address has no tdy/],
  ['without: [tidy]', 'unscored: [tdy]', /^lab\.yaml:21: .*spare-address has no tdy/],
  ['id: address', 'id: notes', /^lab\.yaml:14: /],
  ['id: address', 'id: my--address', /^lab\.yaml:14: /],
  ['ends: all', 'rebuilds: [clustre]', /^lab\.yaml:12: .*no package clustre/],
  ['ends: all', 'end: all', /^lab\.yaml:12: .*write ends/],
])('the mistake of writing %s as %s is named with its line', async (right, wrong, message) => {
  const { problems } = await check({ 'day/lab.yaml': DAY_YAML.replace(right, wrong) });

  expect(problems).toEqual([expect.stringMatching(message)]);
});

test('a mistake in a script is named by the file that its author has', async () => {
  const { problems } = await check({ 'day/steps/notes/slides.sh': 'node1# mkdir nodes\nnode1# cd notes\n' }, ['notes']);

  expect(problems[0]).toMatch(/^steps\/notes\/slides\.sh:2: /);
});

test("an exercise's hint without a condition replaces its lab's hints for that goal only", async () => {
  const hint = (goal: string, nudge: string) =>
    `{goal: ${goal}, nudge: ${nudge}, diagnosis: Look., command: {machine: node1, type: pcs status}}`;
  const { 'lab.yaml': original } = await dayCatalogue().files('spare-address');
  const lab = await dayCatalogue({
    'spare-address/lab.yaml': `${original}hints: [${hint('[runs, tidy]', 'taken')}]\n`,
    'day/lab.yaml': DAY_YAML.replace('without: [tidy]', `hints: [${hint('runs', 'own')}]`),
  }).lab('day--address');
  const nudgesOf = (id: string) => lab.hints.filter(({ goal }) => goal === id).map(({ nudge }) => nudge.en);

  expect([nudgesOf('runs'), nudgesOf('tidy')]).toEqual([['own'], ['taken']]);
});

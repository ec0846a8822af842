import { expect, test } from 'vitest';
import { Simulation } from '../../simulation/simulation';
import { readLab } from '../format/read-lab';
import { checkLab } from '../prover/check';
import { startWorld } from '../worlds/worlds';
import { hintFor, LAST_HINT_STEP, nextHint } from './hints';

const text = '{ko: 가, en: a}';
const NO_COPY = "file('node1', '/copy') == ''";
const hint = (goal: string, when: string | null, type: string) =>
  `  - {goal: ${goal}, ${when ? `when: "${when}", ` : ''}nudge: ${text}, diagnosis: ${text}, command: {machine: node1, type: '${type}'}}\n`;
const LOOK = hint('loss', null, 'ls /');

const filesWith = (hints: string) => ({
  'lab.yaml': `
id: tiny
title: ${text}
world: bare
machines: [node1]
tolerated: all
goals:
  - {id: file, text: ${text}, checks: [{holds: "file('node1', '/a') == 'a'", otherwise: ${text}}]}
exam:
  - id: kept
    title: ${text}
    weight: 1
    do: [{wait: 1}]
    expect: [{text: ${text}, within: 1, holds: "file('node1', '/junk') == ''"}]
  - id: loss
    title: ${text}
    weight: 1
    do: [{run: {machine: node1, command: "cat /copy > /a || rm -f /a"}}]
    expect: [{text: ${text}, within: 1, holds: "file('node1', '/a') == 'a'"}]
hints:
${hint('[file, kept]', "file('node1', '/a') != 'a'", 'printf a > /a')}${hints}`,
  'ko.md': '가',
  'en.md': 'a',
  'solution.sh': 'node1# printf a > /a\nnode1# cp /a /copy\n',
  'wrong/no-copy.sh': 'node1# printf a > /a\n',
});

async function after(commands: string) {
  const simulation = Simulation.ofFork(await startWorld('bare', 1));
  await simulation.command('node1', commands);
  return simulation.world;
}

test.each([
  ['ends its condition', 'cp /a /copy', true],
  ['fails', 'cp /a /copy; false', false],
  ['undoes a goal', 'mv /a /copy', false],
  ['leaves its condition true', 'cp /a /other', false],
])("a trial's command that %s", async (_, command, isGiven) => {
  const lab = readLab('tiny', filesWith(hint('loss', NO_COPY, command) + LOOK));
  const advice = await nextHint(lab, await after('printf a > /a'), 'loss');

  expect(advice?.command?.text ?? null).toBe(isGiven ? command : null);
  expect(advice?.ladder?.condition).toBe(NO_COPY);
});

test('a trial gets hints only once the goals are met and the test has failed it', async () => {
  const lab = readLab('tiny', filesWith(hint('loss', NO_COPY, 'cp /a /copy') + LOOK));
  const typed = async (commands: string, failed: string[]) =>
    (await hintFor(lab, await after(commands), null, LAST_HINT_STEP, failed))?.type?.text;

  expect(await typed('true', ['loss'])).toBe('printf a > /a');
  expect(await typed('printf a > /a', [])).toBeUndefined();
  expect(await typed('printf a > /a', ['loss'])).toBe('cp /a /copy');
  expect(await typed('printf a > /a; printf b > /copy', ['loss'])).toBe('ls /');
});

const proofOf = (hints: string) =>
  checkLab(filesWith(hints), { only: ['hints'], find: () => Promise.reject(new Error('no other lab')) });

test.each([
  ['lead to a pass', hint('loss', NO_COPY, 'cp /a /copy'), true, /^1 typed$/],
  ['only look', LOOK, true, /only looks/],
  ['fall short', hint('loss', NO_COPY, 'printf b > /copy') + LOOK, false, /loss still fails/],
  ['do harm', hint('loss', NO_COPY, 'cp /a /copy; cp /a /junk'), false, /kept no longer passes/],
  ['change something unconditionally', hint('loss', null, 'cp -v /a /copy'), false, /no hint for loss/],
])("the proof follows a trial's hints that %s", async (_, hints, holds, detail) => {
  const { findings } = await proofOf(hints);

  expect(findings.find(({ demand }) => demand.startsWith('hints help with loss'))).toMatchObject({
    holds,
    detail: expect.stringMatching(detail),
  });
});

test('a trial without a hint is only a warning', async () => {
  const { holds, warnings } = await proofOf('');

  expect([holds, warnings.map(({ detail }) => detail)]).toEqual([true, ['exam.loss: trial loss has no hint']]);
});

test('a weakness that brings its own advice needs no hint, although others have one', async () => {
  const hints = hint('loss', NO_COPY, 'cp /a /copy') + hint('weaknesses', "file('node1', '/junk') != ''", 'rm /junk');
  const files = filesWith(hints);
  const { holds, findings } = await checkLab(
    {
      ...files,
      'lab.yaml': files['lab.yaml'].replace('tolerated: all', ''),
      'wrong/open.sh': `${files['solution.sh']}node1# chmod 644 /etc/shadow\n`,
    },
    { only: ['hints'], find: () => Promise.reject(new Error('no other lab')) },
  );

  expect(findings.filter((finding) => !finding.holds)).toEqual([]);
  expect(holds).toBe(true);
});

// The expectations come from `exam` in docs/reference/lab-yaml.md.
import { expect, test } from 'vitest';
import { problemsOf } from '../format/read-lab';
import { startWorld } from '../worlds/worlds';
import { later, tinyLab, typed } from './testing';
import { runTrial } from './trial';

/** The file /a appears after four or five seconds, and exists for four. */
const world = await typed(await startWorld('bare', 1), later(4, 'printf a > /a; sleep 4; rm /a'));
const PRESENT = { holds: "file('node1', '/a') == 'a'", text: 'Present.' };
const ABSENT = { holds: "file('node1', '/a') == ''", text: 'Absent.' };
const PROBED = { probe: { machine: 'node1', run: 'test -e /a' }, text: 'Present.' };

async function verdictOf(fields: object, lab: object = {}): Promise<string> {
  const [trial] = tinyLab(undefined, { ...lab, exam: [{ id: 't', title: 'T', ...fields }] }).exam;
  return (await runTrial(trial!, world)).verdict;
}

test.each([
  [1, [2], 'failed'],
  [1, [5], 'passed'],
  [1, [5.2, 6], 'passed'],
  [1, [9], 'failed'],
  [1, [2.2, 5], 'failed'],
  [1, [5, 9], 'failed'],
  [1, [9, 5], 'failed'],
  [5, [2], 'passed'],
  [5, [5], 'failed'],
])('after %i s of actions, expectations that are due in %j s have %s', async (wait, deadlines, verdict) => {
  for (const check of [PRESENT, PROBED])
    expect(await verdictOf({ do: [{ wait }], expect: deadlines.map((within) => ({ ...check, within })) })).toBe(
      verdict,
    );
});

test('an expectation need not hold beyond its deadline', async () => {
  expect(
    await verdictOf({
      do: [{ wait: 1 }],
      expect: [
        { ...PRESENT, within: 5 },
        { ...ABSENT, within: 9 },
      ],
    }),
  ).toBe('passed');
});

test.each([
  ['after the trial', 1, 2, 'passed'],
  ['during an action', 10, 1, 'failed'],
  ['before a deadline', 1, 10, 'failed'],
])('a brief breach of `always` %s', async (_, wait, within, verdict) => {
  expect(await verdictOf({ do: [{ wait }], always: ABSENT, expect: [{ ...ABSENT, within }] })).toBe(verdict);
});

const SLEEP = { run: { machine: 'node1', command: 'sleep 10' } };
const FAULT = { powerOff: 'node2' };

test.each([
  ['a command', [SLEEP], 'failed'],
  ['a command after the fault', [FAULT, SLEEP], 'failed'],
  ['a command that prepares the fault', [SLEEP, FAULT], 'passed'],
])('a brief breach of `always` during %s', async (_, actions, verdict) => {
  expect(await verdictOf({ do: actions, always: ABSENT, expect: [{ ...ABSENT, within: 1 }] })).toBe(verdict);
});

test.each([
  [{ servedAt: { address: 'node1:80', from: 'node2', shows: 'Welcome' } }, /shows needs a URL/],
  [{ withstands: ['fence-outage', 'reset'] }, /can't be the first fault/],
])('%j cannot be tried, and its author is told', (check, message) => {
  const exam = [{ id: 't', title: 'T', expect: [{ text: 'E', ...check }] }];
  expect(problemsOf(tinyLab(undefined, { exam }).files)[0]?.message.en).toMatch(message);
});

test('a trial fails if its fault has no machine to hit', async () => {
  expect(await verdictOf({ do: [{ powerOff: 'runs(web)' }], expect: [{ ...ABSENT, within: 1 }] })).toBe('failed');
});

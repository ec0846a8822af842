import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { coverageNotes } from './coverage';
import { type Mode, ratchetChecks } from './ratchet';
import { readRunnerOutput } from './runner-output';
import type { Results, Suite } from './suite';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-ratchet-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const suiteOf = (read: Suite['read']): Suite => ({ name: 'suite', command: ['true'], covers: [], read });
const baseline = () => JSON.parse(readFileSync(join(folder, 'suite.json'), 'utf8'));

function judge(mode: Mode, read: Suite['read']) {
  const [check] = ratchetChecks([suiteOf(read)], folder, mode, folder);
  return check?.judge?.({ succeeded: true, stdout: '', output: '', processorSeconds: 0 });
}

const results =
  (failing: string[], names?: string[]): (() => Results) =>
  () => ({ total: names?.length ?? 9, names, failures: new Map(failing.map((name) => [name, 'differs'])) });

describe('with results that name every case', () => {
  beforeEach(() => void judge('update', results(['b'], ['a', 'b'])));

  test('a known failure is listed and passes the check', () => {
    expect(baseline()).toEqual({ a: 'passes', b: 'has never passed' });
    expect(judge('compare', results(['b'], ['a', 'b']))).toMatchObject({
      failed: 0,
      notes: [],
      text: expect.stringMatching(/^1 of 2 cases pass\nknown failures .*: b\n$/),
    });
  });

  test.each<Mode>(['compare', 'update'])('a lost case fails although another was won (%s)', (mode) => {
    const tally = judge(mode, results(['a'], ['a', 'b']));
    expect(tally).toMatchObject({ failed: 1, text: expect.stringContaining('LOST a\n    differs') });
    expect(baseline()).toEqual({ a: 'passes', b: mode === 'update' ? 'passes' : 'has never passed' });
  });

  test.each<Mode>(['compare', 'update'])('a case that no longer runs is lost (%s)', (mode) => {
    expect(judge(mode, results(['b'], ['b']))).toMatchObject({ failed: 1, notes: ['passed before and fail now: a'] });
  });

  test('won and new cases are reported, with the command that records them', () => {
    expect(judge('compare', results(['d'], ['a', 'b', 'c', 'd']))).toMatchObject({
      failed: 0,
      notes: ['pass now: b', 'new: c, d (fails)', 'to record that: npm test -- --update "ratchet suite"'],
    });
  });

  test('an accepted loss fails until it has a reason', () => {
    expect(judge('accept', results(['a', 'b'], ['a', 'b']))?.failed).toBe(1);
    writeFileSync(join(folder, 'suite.json'), JSON.stringify({ ...baseline(), a: 'the case is wrong' }));
    expect(judge('update', results(['a', 'b'], ['a', 'b']))?.failed).toBe(0);
    expect(baseline().a).toBe('the case is wrong');
  });
});

test('where results name only failures, any failure that is not listed is a loss', () => {
  judge('update', results(['a', 'b']));
  expect(judge('compare', results(['a']))).toMatchObject({ failed: 0, notes: ['pass now: b', expect.any(String)] });
  expect(judge('update', results(['a', 'constructor']))?.failed).toBe(1);
  expect(baseline()).toEqual({ a: 'has never passed' });
});

test('a suite without a baseline fails', () => {
  expect(judge('compare', results([]))?.failed).toBe(1);
});

test("a runner's output must account for every case", () => {
  const read = (stdout: string) => () => readRunnerOutput(stdout, ['a', 'b', 'c'], /^FAIL (\S+)/);
  expect(read('FAIL b\n  why\n2 3\n')().failures).toEqual(new Map([['b', 'FAIL b\n  why\n']]));
  for (const stdout of ['', 'FAIL b\n', 'BROKEN b\n2 3\n', '2 2\n'])
    expect(judge('update', read(stdout))).toMatchObject({ failed: 1, text: expect.stringContaining('did not finish') });
  expect(() => readRunnerOutput('good a\n', ['a', 'b'], /^WRONG (.*)/, null)).toThrow('of 2 cases');
});

test('a folder or runner that no suite covers is reported', () => {
  for (const path of ['cases/old', 'cases/new', 'more']) mkdirSync(join(folder, path), { recursive: true });
  for (const path of ['cases/README.md', 'cases/old.mjs', 'cases/new.mjs']) writeFileSync(join(folder, path), '');
  const notes = coverageNotes(folder, [{ covers: ['cases/old', 'cases/old.mjs'] }]);
  expect(notes.map((line) => /shared\/(\S+);/.exec(line)?.[1]).sort()).toEqual(['cases/new', 'cases/new.mjs', 'more']);
});

test('without the shared folder there is nothing to fail, and the run says so', () => {
  const missing = join(folder, 'missing');
  expect(ratchetChecks([suiteOf(results([]))], missing, 'compare')).toEqual([]);
  expect(coverageNotes(missing, [])).toEqual([expect.stringContaining('not here')]);
});

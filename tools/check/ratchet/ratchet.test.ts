import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Mode, ratchetChecks } from './ratchet';
import { recordingSuites } from './recordings';

const folder = mkdtempSync(join(tmpdir(), 'quorate-ratchet-'));
const file = join(folder, 'suite.json');
const baseline = () => JSON.parse(readFileSync(file, 'utf8'));

beforeEach(() => writeFileSync(file, JSON.stringify({ known: 'a reason' })));
afterEach(() => vi.unstubAllEnvs());
afterAll(() => rmSync(folder, { recursive: true }));

function judge(mode: Mode, stdout: string) {
  const [check] = ratchetChecks([{ name: 'suite', command: ['true'] }], mode, folder);
  return check?.judge?.({ succeeded: true, stdout, output: '', processorSeconds: 0 });
}

const failing = (...ids: string[]) =>
  [...ids.map((id) => ({ id, detail: 'differs' })), { passed: 9 - ids.length, total: 9 }]
    .map((line) => JSON.stringify(line))
    .join('\n');

test('a known failure is listed and passes the check', () => {
  expect(judge('compare', failing('known'))).toMatchObject({
    failed: 0,
    notes: [],
    text: expect.stringMatching(/^8 of 9 cases pass\nknown failures .*: known\n$/),
  });
});

test.each<Mode>(['compare', 'update'])('a lost case fails although another was won (%s)', (mode) => {
  const tally = judge(mode, failing('constructor'));
  expect(tally).toMatchObject({ failed: 1, text: expect.stringContaining('LOST constructor\n    differs') });
  expect(baseline()).toEqual(mode === 'update' ? {} : { known: 'a reason' });
});

test('a won case is reported, with the command that records it', () => {
  expect(judge('compare', failing())).toMatchObject({
    failed: 0,
    notes: ['pass now: known', 'to record that: npm test -- --update "ratchet suite"'],
  });
});

test('an accepted loss fails until it has a reason', () => {
  expect(judge('accept', failing('new', 'known'))?.failed).toBe(1);
  writeFileSync(file, JSON.stringify({ ...baseline(), new: 'the case is wrong' }));
  expect(judge('update', failing('new', 'known'))?.failed).toBe(0);
  expect(baseline()).toEqual({ new: 'the case is wrong', known: 'a reason' });
});

test('without a baseline every case must pass', () => {
  rmSync(file);
  expect(judge('compare', failing())?.failed).toBe(0);
  expect(judge('compare', failing('known'))?.failed).toBe(1);
});

test.each(['', '{"id":"known"}', '{"passed":8,"total":9}', '{"passed":0,"total":0}'])(
  'the output %j does not account for every case',
  (stdout) => {
    expect(judge('update', stdout)).toMatchObject({ failed: 1, text: expect.stringContaining('did not finish') });
  },
);

test.each([
  ['is not set', ''],
  ['has no conformance/scheduler', folder],
])('only suites of external data are skipped when the setting %s', (reason, setting) => {
  vi.stubEnv('QUORATE_EXTERNAL_DATA', setting);
  const skipped = new Map(recordingSuites(folder).map(({ name, unavailable }) => [name, unavailable]));
  expect(skipped.get('scheduler')).toContain(reason);
  expect([...skipped]).toContainEqual(['cluster', undefined]);
});

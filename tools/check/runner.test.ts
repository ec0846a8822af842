import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Check } from './check';
import { chooseChecks, withNeeded } from './choose';
import { node } from './commands';
import { MEASURES_PROCESSOR_TIME } from './execute';
import { byPlaywrightReport, byVitestReport } from './reports';
import { runChecks } from './runner';
import { summary } from './summary';

const folder = mkdtempSync(join(tmpdir(), 'quorate-report-'));
afterAll(() => rmSync(folder, { recursive: true }));

function report(name: string, content: unknown): string {
  writeFileSync(join(folder, name), JSON.stringify(content));
  return join(folder, name);
}

const passing = (name: string, more: Partial<Check> = {}): Check => ({ name, command: node('--version'), ...more });
const summaryOf = async (...checks: Check[]) => summary(await runChecks(checks, 2, () => {}), 1);

test('a failed command counts as a failure, whatever its report says', async () => {
  const text = await summaryOf(
    passing('good'),
    {
      name: 'crashed',
      command: node('--no-such-option'),
      judge: byVitestReport(report('unit', { passed: 5, failed: 0 })),
    },
    { name: 'missing', command: ['./no-such-program'] },
    { name: 'absent', command: node('--no-such-option'), unavailable: 'no data' },
    passing('dependent', { needs: ['missing'] }),
  );
  expect(text).toContain('skipped (absent): no data');
  expect(text).toContain('skipped (dependent): it needs "missing", which did not pass');
  expect(text.split('\n').slice(-3)).toEqual(['FAILED: crashed', 'FAILED: missing', '6 passed, 2 failed']);
});

test('a test runner that has found no test, or has written no report, fails', async () => {
  const text = await summaryOf(
    passing('empty', { judge: byVitestReport(report('empty', { passed: 0, failed: 0, skipped: [] })) }),
    passing('silent', { judge: byVitestReport(join(folder, 'unwritten')) }),
    passing('skipping', { judge: byVitestReport(report('skipping', { passed: 0, failed: 0, skipped: ['one'] })) }),
  );

  expect(text.split('\n').slice(-3)).toEqual(['FAILED: empty', 'FAILED: silent', '0 passed, 2 failed']);
});

const spec = (file: string, title: string, status: string, ...durations: number[]) => ({
  title,
  file,
  tests: [{ status, results: durations.map((duration) => ({ duration })) }],
});

test('a browser test that passes on its retry is named as flaky and not counted as passed', async () => {
  const racy = { specs: [spec('a.e2e.ts', 'racy', 'flaky', 2000, 1000)] };
  const suites = [{ specs: [spec('a.e2e.ts', 'steady', 'expected', 2500)], suites: [racy] }];
  const file = report('browser', { stats: { expected: 1, unexpected: 0, flaky: 1 }, suites, errors: [] });
  const text = await summaryOf(passing('browser', { judge: byPlaywrightReport(file) }));
  expect(text).toContain('FLAKY (browser): racy');
  expect(text).toContain('5.5 s  e2e/a.e2e.ts\n');
  expect(text.split('\n').at(-1)).toBe('1 passed, 0 failed');
});

test.each([
  [[], ['e2e/b.e2e.ts']],
  [[{ message: 'a worker crashed' }], []],
])('with the errors %j outside its tests, a browser run blames %j', async (errors, blamed) => {
  const suites = [{ specs: [spec('a.e2e.ts', 'good', 'expected', 1), spec('b.e2e.ts', 'bad', 'unexpected', 1)] }];
  const file = report('failures', { stats: { expected: 1, unexpected: 1 }, suites, errors });
  const [outcome] = await runChecks([passing('browser', { judge: byPlaywrightReport(file) })], 1, () => {});

  expect(outcome?.failedFiles).toEqual(blamed);
});

test('a check starts only when a core is free and what it needs has ended', async () => {
  const events: string[] = [];
  const checks = [passing('needy', { needs: ['wide'] }), passing('wide', { cores: 2 }), passing('last')];
  await runChecks(checks, 2, (text) => events.push(...(/started: \w+|== \w+/.exec(text) ?? [])));
  expect(events.slice(0, 4)).toEqual(['started: wide', '== wide', 'started: needy', 'started: last']);
});

test.runIf(MEASURES_PROCESSOR_TIME)(
  'processor time includes that of a child, and not the time that it sleeps',
  async () => {
    const busy = 'while (process.cpuUsage().user < 2e5);';
    const checks = [passing('busy', { command: node('-e', busy) }), passing('idle', { command: ['sleep', '0.3'] })];
    const [first, second] = await runChecks(checks, 2, () => {});
    expect(first?.processorSeconds).toBeGreaterThan(0.15);
    expect(second?.processorSeconds).toBeLessThan(0.15);
  },
);

test('checks are chosen by run and by name, with those that they need', () => {
  const checks = [
    passing('build'),
    passing('tests', { run: 'quick' }),
    passing('file', { needs: ['build'], run: 'release' }),
    passing('more tests', { needs: ['file'], run: 'release' }),
  ];
  const names = (...choice: [Parameters<typeof chooseChecks>[1], string[]?]) =>
    withNeeded(checks, chooseChecks(checks, ...choice)).map(({ name }) => name);
  expect(names('ci')).toEqual(['build', 'tests']);
  expect(names('release')).toEqual(['build', 'tests', 'file', 'more tests']);
  expect(names('quick')).toEqual(['tests']);
  expect(names('ci', ['test'])).toEqual(['tests']);
  expect(names('release', ['tests'])).toEqual(['tests']);
  expect(() => names('ci', ['build', 'more'])).toThrow('"more"');
});

test('the gate leaves out what it replaces, and the sweep has only the rest', () => {
  const checks = [
    passing('solutions', { replacedIn: 'release' }),
    passing('exam', { run: 'release' }),
    passing('proof', { run: 'sweep' }),
  ];
  const names = (...choice: [Parameters<typeof chooseChecks>[1], string[]?]) =>
    chooseChecks(checks, ...choice).map(({ name }) => name);

  expect(names('ci')).toEqual(['solutions']);
  expect(names('release')).toEqual(['exam']);
  expect(names('sweep')).toEqual(['proof']);
  expect(names('release', ['solutions'])).toEqual(['solutions']);
});

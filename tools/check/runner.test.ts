import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { playwrightCounts } from './reports';
import { type Check, runChecks } from './runner';
import { summary } from './summary';

const exiting = (status: number): Check['command'] => [process.execPath, '-e', `process.exit(${status})`];

test('a failed command counts as a failure, whatever its report says', async () => {
  const count = () => ({ passed: 5, failed: 0, flaky: [], skipped: [] });
  const outcomes = await runChecks([
    { name: 'good', command: exiting(0), background: true },
    { name: 'crashed', command: exiting(1), count },
    { name: 'missing', command: ['./no-such-program'] },
    { name: 'absent', command: exiting(1), unavailable: 'no data' },
  ]);
  const text = summary(outcomes, 1);
  expect(text).toContain('skipped (absent): no data');
  expect(text.split('\n').at(-1)).toBe('6 passed, 2 failed');
});

test('a browser test that passes on its retry is named as flaky and not counted as passed', ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-report-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const spec = (title: string, status: string) => ({ title, tests: [{ status }] });
  const suites = [{ specs: [spec('steady', 'expected')], suites: [{ specs: [spec('racy', 'flaky')] }] }];
  const file = join(folder, 'report.json');
  writeFileSync(file, JSON.stringify({ stats: { expected: 1, unexpected: 0, flaky: 1 }, suites }));
  const counts = playwrightCounts(file);
  const text = summary(counts ? [{ name: 'browser', seconds: 1, ...counts }] : [], 1);
  expect(text).toContain('FLAKY (browser): racy');
  expect(text.split('\n').at(-1)).toBe('1 passed, 0 failed');
});

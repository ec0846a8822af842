import { existsSync, readFileSync } from 'node:fs';
import type { JSONReport, JSONReportSpec, JSONReportSuite } from '@playwright/test/reporter';
import type { Execution, Tally } from './check';

const NO_TESTS: Tally = { passed: 0, failed: 1, notes: ['no test was reported'] };

const isEmpty = ({ passed, failed, flaky = [], skipped = [] }: Tally) =>
  passed + failed + flaky.length + skipped.length === 0;

/** Judges a test runner by the report that it has written to a file. */
function byReport<Report>(file: string, tallyOf: (report: Report) => Tally) {
  return (execution: Execution): Tally => {
    if (!existsSync(file)) return NO_TESTS;

    const tally = tallyOf(JSON.parse(readFileSync(file, 'utf8')));
    if (isEmpty(tally)) return NO_TESTS;

    // A test runner can fail without a failed test, for example on an unhandled rejection.
    return { ...tally, failed: Math.max(tally.failed, execution.succeeded ? 0 : 1) };
  };
}

/** For the file that vitest-reporter.ts writes. */
export const byVitestReport = (file: string) => byReport<Tally>(file, (tally) => tally);

export const byPlaywrightReport = (file: string) =>
  byReport<JSONReport>(file, ({ stats, suites, errors }) => {
    const specs = suites.flatMap(specsOf);
    const withStatus = (wanted: string) => specs.filter(({ tests }) => tests.some(({ status }) => status === wanted));

    return {
      passed: stats.expected,
      failed: stats.unexpected,
      flaky: withStatus('flaky').map(({ title }) => title),
      skipped: withStatus('skipped').map(({ title }) => title),
      failedFiles: errors.length > 0 ? [] : [...new Set(withStatus('unexpected').map(pathOf))],
      parts: [...Map.groupBy(specs, pathOf)].map(([name, own]) => ({ name, seconds: secondsOf(own) })),
    };
  });

const pathOf = ({ file }: JSONReportSpec) => `e2e/${file}`;

const secondsOf = (specs: readonly JSONReportSpec[]) =>
  specs
    .flatMap(({ tests }) => tests)
    .flatMap(({ results }) => results)
    .reduce((total, { duration }) => total + duration / 1000, 0);

const specsOf = ({ specs, suites = [] }: JSONReportSuite): JSONReportSpec[] => [...specs, ...suites.flatMap(specsOf)];

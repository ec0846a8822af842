import { existsSync, readFileSync } from 'node:fs';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import type { JsonTestResults } from 'vitest/node';
import type { Counts } from './runner';

function read<Report>(file: string): Report | undefined {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Report) : undefined;
}

export function vitestCounts(file: string): Counts | undefined {
  const report = read<JsonTestResults>(file);
  if (!report) return undefined;
  const skipped = report.testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ status }) => status !== 'passed' && status !== 'failed')
    .map(({ fullName }) => fullName);
  return { passed: report.numPassedTests, failed: report.numFailedTests, flaky: [], skipped };
}

export function playwrightCounts(file: string): Counts | undefined {
  const report = read<JSONReport>(file);
  if (!report) return undefined;
  const titles = ({ specs, suites = [] }: JSONReportSuite, wanted: string): string[] => [
    ...specs.filter(({ tests }) => tests.some(({ status }) => status === wanted)).map(({ title }) => title),
    ...suites.flatMap((suite) => titles(suite, wanted)),
  ];
  return {
    passed: report.stats.expected,
    failed: report.stats.unexpected,
    flaky: report.suites.flatMap((suite) => titles(suite, 'flaky')),
    skipped: report.suites.flatMap((suite) => titles(suite, 'skipped')),
  };
}

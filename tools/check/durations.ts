import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Check, Outcome } from './check';

/** It is committed, so that all machines agree on the shards and the sample. */
const OF_CHECKS = 'tools/check/seconds.json';
/** Shows which test files are slow. */
const OF_TEST_FILES = 'tools/check/seconds-by-file.json';
export const DURATION_FILES = [OF_CHECKS, OF_TEST_FILES];

const UNMEASURED_SECONDS = 90;
const LISTED_SECONDS_MIN = 5;

export type SecondsOf = (check: Check) => number;

const read = (file: string) => new Map<string, number>(Object.entries(JSON.parse(readFileSync(file, 'utf8'))));

const write = (file: string, entries: Iterable<readonly [string, number | undefined]>) =>
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);

export function recordedDurations(): SecondsOf {
  const durations = read(OF_CHECKS);
  return ({ name }) => durations.get(name) ?? UNMEASURED_SECONDS;
}

/** Records the times of the passes, and forgets those of checks and files that are gone. */
export function saveDurations(checks: readonly Check[], outcomes: readonly Outcome[]): void {
  const passes = outcomes.filter(({ passed, failed }) => passed > 0 && failed === 0);

  saveOfChecks(checks, passes);
  saveOfTestFiles(passes);
}

function saveOfChecks(checks: readonly Check[], passes: readonly Outcome[]): void {
  const durations = read(OF_CHECKS);
  for (const { name, seconds, processorSeconds, parts = [] } of passes) {
    // Processor time depends less on what else the machine was doing, but lacks a browser's own processes.
    const time = name.endsWith('browser tests') ? total(parts) : processorSeconds || seconds;
    durations.set(name, Math.ceil(time));
  }

  const names = checks.map(({ name }) => name).sort();
  write(
    OF_CHECKS,
    names.map((name) => [name, durations.get(name)]),
  );
}

function saveOfTestFiles(passes: readonly Outcome[]): void {
  const durations = read(OF_TEST_FILES);
  // Several checks may each run some of a file's tests.
  const measured = Map.groupBy(
    passes.flatMap(({ parts = [] }) => parts),
    ({ name }) => name,
  );
  for (const [path, parts] of measured) durations.set(path, Math.round(total(parts)));

  const slow = [...durations].filter(([path, seconds]) => seconds >= LISTED_SECONDS_MIN && existsSync(path));
  write(
    OF_TEST_FILES,
    slow.sort(([, a], [, b]) => b - a),
  );
}

const total = (parts: NonNullable<Outcome['parts']>) => parts.reduce((sum, { seconds }) => sum + seconds, 0);

import { readFileSync, writeFileSync } from 'node:fs';
import type { Check, Outcome } from './check';

/** It is committed, so that all machines agree on the shards and the sample. */
export const DURATIONS_FILE = 'tools/check/seconds.json';

const UNMEASURED_SECONDS = 90;

export type SecondsOf = (check: Check) => number;

const read = () => new Map<string, number>(Object.entries(JSON.parse(readFileSync(DURATIONS_FILE, 'utf8'))));

export function recordedDurations(): SecondsOf {
  const durations = read();
  return ({ name }) => durations.get(name) ?? UNMEASURED_SECONDS;
}

/** Records the times of the passes, and forgets those of checks that are gone. */
export function saveDurations(checks: readonly Check[], outcomes: readonly Outcome[]): void {
  const durations = read();
  for (const { name, passed, failed, seconds, processorSeconds } of outcomes) {
    // Processor time depends less on what else the machine was doing, but lacks a browser's own processes.
    const time = name.startsWith('browser ') ? seconds : processorSeconds || seconds;
    if (passed > 0 && failed === 0) durations.set(name, Math.ceil(time));
  }

  const names = checks.map(({ name }) => name).sort();
  const entries = names.map((name) => [name, durations.get(name)]);
  writeFileSync(DURATIONS_FILE, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}

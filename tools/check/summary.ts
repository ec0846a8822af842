import type { Outcome } from './check';
import { MEASURES_PROCESSOR_TIME } from './execute';

const SLOWEST_MAX = 20;

const ifMeasured = (processorSeconds: number) => (MEASURES_PROCESSOR_TIME ? processorSeconds : '-');

/** The end of a run: the slowest test files, a table of durations, what needs attention, and `N passed, N failed` as the last line. */
export function summary(outcomes: readonly Outcome[], seconds: number, remarks: readonly string[] = []): string {
  const sum = (count: (outcome: Outcome) => number) => outcomes.reduce((total, each) => total + count(each), 0);
  const width = Math.max(...outcomes.map(({ name }) => name.length), 'whole run'.length);
  const row = (name: string, ...cells: (string | number)[]) =>
    name.padEnd(width) +
    cells
      .map((cell) => String(typeof cell === 'number' ? Math.round(cell) : cell).padStart(10))
      .join('')
      .trimEnd();
  const labelled = (label: string, lines: (outcome: Outcome) => readonly string[] | undefined) =>
    outcomes.flatMap((outcome) => (lines(outcome) ?? []).map((line) => `${label} (${outcome.name}): ${line}`));
  return [
    ...slowest(outcomes.flatMap(({ parts = [] }) => parts)),
    row('check', 'wall s', 'cpu s', 'passed', 'failed', 'flaky', 'skipped', outcomes[0]?.commit ? 'commit' : ''),
    ...outcomes.map(({ name, seconds, processorSeconds, passed, failed, flaky = [], skipped = [], commit = '' }) =>
      row(name, seconds, ifMeasured(processorSeconds), passed, failed, flaky.length, skipped.length, commit),
    ),
    row('whole run', seconds, ifMeasured(sum(({ processorSeconds }) => processorSeconds))),
    '',
    ...labelled('skipped', ({ skipped }) => skipped),
    ...labelled('note', ({ notes }) => notes),
    ...labelled('FLAKY', ({ flaky }) => flaky),
    ...remarks,
    ...outcomes.flatMap(({ name, failed }) => (failed > 0 ? `FAILED: ${name}` : [])),
    `${sum(({ passed }) => passed)} passed, ${sum(({ failed }) => failed)} failed`,
  ].join('\n');
}

function slowest(parts: NonNullable<Outcome['parts']>): string[] {
  if (parts.length === 0) return [];
  const shown = parts.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_MAX);
  return ['slowest test files', ...shown.map((part) => `${part.seconds.toFixed(1).padStart(7)} s  ${part.name}`), ''];
}

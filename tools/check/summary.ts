import type { Outcome } from './runner';

/** The end of a run: flaky and skipped tests by name, a table of durations, and `N passed, N failed` as the last line. */
export function summary(outcomes: readonly Outcome[], seconds: number): string {
  const sum = (count: (outcome: Outcome) => number) => outcomes.reduce((total, each) => total + count(each), 0);
  const width = Math.max(...outcomes.map(({ name }) => name.length), 'whole run'.length);
  const row = (name: string, ...cells: (string | number)[]) =>
    name.padEnd(width) + cells.map((cell) => String(cell).padStart(9)).join('');
  return [
    ...outcomes.flatMap(({ name, skipped }) => skipped.map((title) => `skipped (${name}): ${title}`)),
    ...outcomes.flatMap(({ name, flaky }) => flaky.map((title) => `FLAKY (${name}): ${title}`)),
    '',
    row('check', 'seconds', 'passed', 'failed', 'flaky', 'skipped'),
    ...outcomes.map((each) =>
      row(each.name, Math.round(each.seconds), each.passed, each.failed, each.flaky.length, each.skipped.length),
    ),
    row('whole run', Math.round(seconds)),
    '',
    `${sum(({ passed }) => passed)} passed, ${sum(({ failed }) => failed)} failed`,
  ].join('\n');
}

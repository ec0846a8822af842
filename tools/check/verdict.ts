import type { Status } from './results';

const FAILED = 1;
const INCOMPLETE = 3;

/** Names the checks whose result on the present code and data is unknown, and gives the run's exit status. */
export function verdictOf(
  { current, stale, notRun }: Status,
  allowsSkipped: boolean,
): { lines: string[]; exitStatus: number } {
  const lines = [
    ...stale.map(({ name, commit, failed }) => `STALE: ${name} (${failed > 0 ? 'failed' : 'last ran'} at ${commit})`),
    ...notRun.map((name) => `NOT RUN: ${name}`),
  ];

  if (!allowsSkipped && current.some(({ skipped = [] }) => skipped.length > 0))
    lines.push('INCOMPLETE: some tests were skipped. Supply what they need, or accept that with --allow-skipped.');

  if (current.some(({ failed }) => failed > 0)) return { lines, exitStatus: FAILED };
  return { lines, exitStatus: lines.length > 0 ? INCOMPLETE : 0 };
}

/** What a node's log covers, and so what its silence means. */

import type { LogLine } from './parse';

/** Lines of a healthy cluster that have no word in common. A search for a word or a severity leaves at most one kind. */
const ROUTINES = [
  /State transition S_/,
  /(?:Result of \S+ operation .*|Operation \S+_\d+): (?:0 \()?(?:ok|OK)\b|LRM operation .* ok$/,
  /A new membership|A processor joined or left/,
  /Diff: \+\+\+ /,
];

/** Which kind of routine line it is; -1 for none. */
export const routineIn = ({ text }: LogLine): number => ROUTINES.findIndex((pattern) => pattern.test(text));

export class Coverage {
  /** The time of the first line from the cluster's daemons. */
  readonly from: number;
  /** That of the last line of any kind. */
  to: number;
  readonly daemons = new Set<string>();
  /** Whether it has lines that are less severe than warnings. */
  hasNotices = false;
  readonly #routines = new Set<number>();

  constructor(from: number) {
    this.from = from;
    this.to = from;
  }

  /** For a line from the cluster's daemons. */
  add(line: LogLine): void {
    this.daemons.add(line.daemon);
    this.hasNotices ||= line.level === 'notice' || line.level === 'info';
    const routine = this.#routines.size < 2 ? routineIn(line) : -1;
    if (routine >= 0) this.#routines.add(routine);
  }

  get hasController(): boolean {
    return this.daemons.has('pacemaker-controld') || this.daemons.has('crmd');
  }

  /** Whether it looks unfiltered, so that what it doesn't tell of its node did not happen there. */
  get isWhole(): boolean {
    return this.hasController && this.#routines.size >= 2;
  }
}

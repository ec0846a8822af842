/** What a node's log covers, and so what its silence means. */

import type { Log, LogLine } from './parse';

/** Lines of a healthy cluster that have no word in common. A search for a word or a severity leaves at most one kind. */
const ROUTINES = [
  /State transition S_/,
  /(?:Result of \S+ operation .*|Operation \S+_\d+): (?:0 \()?(?:ok|OK)\b|LRM operation .* ok$/,
  /A new membership|A processor joined or left/,
  /Diff: \+\+\+ /,
];

/** Which kind of routine line it is; -1 for none. */
export const routineIn = ({ text }: LogLine): number => ROUTINES.findIndex((pattern) => pattern.test(text));

const CONTROLLERS = ['pacemaker-controld', 'crmd'];

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** By host, the time covered by the logs that its controller writes to. A corosync.log that goes on for longer shows no resource. */
export function controllerSpans(logs: readonly Log[]): Map<string, Span> {
  const spans = new Map<string, { from: number; to: number }>();
  for (const { lines } of logs) {
    const hosts = new Set<string>();
    for (const { node, daemon } of lines) if (CONTROLLERS.includes(daemon)) hosts.add(node);
    for (const { node, time } of lines) {
      if (!hosts.has(node)) continue;
      const span = spans.get(node) ?? { from: time, to: time };
      span.from = Math.min(span.from, time);
      span.to = Math.max(span.to, time);
      spans.set(node, span);
    }
  }
  return spans;
}

export class Coverage {
  /** The time of the first line from the cluster's daemons. */
  readonly from: number;
  /** That of the last line of any kind. */
  to: number;
  readonly daemons = new Set<string>();
  /** Whether it has lines that are less severe than warnings. */
  hasNotices = false;
  readonly #routines = new Set<number>();
  readonly #controllerSpan: Span | undefined;

  constructor(from: number, controllerSpan?: Span) {
    this.#controllerSpan = controllerSpan;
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

  /** The part in which the controller's lines would show. */
  get watched(): Span {
    const { from, to } = this.#controllerSpan ?? this;
    return { from: Math.max(from, this.from), to };
  }

  get hasController(): boolean {
    return CONTROLLERS.some((daemon) => this.daemons.has(daemon));
  }

  /** Whether it looks unfiltered, so that what it doesn't tell of its node did not happen there. */
  get isWhole(): boolean {
    return this.hasController && this.#routines.size >= 2;
  }
}

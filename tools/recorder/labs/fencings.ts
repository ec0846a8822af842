// Counts how often the real nodes were fenced, from their journals. The fencing history would forget it at a restart.

export const FENCING_LOG = 'journalctl --no-pager -o short-unix -t pacemaker-fenced';

/** A request that was merged into another one has "(merged)" before the colon. A manual confirmation switches nothing. */
const SUCCESS = /^([\d.]+) .*Operation '(?:reboot|off)' targeting (\S+) (?!by a human).*for (\S+): OK/gm;
/** Every member logs the same operation, at nearly the same time. */
const SAME_OPERATION_SECONDS = 5;

export interface Fencing {
  /** Unix seconds. */
  readonly time: number;
  readonly target: string;
  readonly client: string;
}

const isSame = (one: Fencing, other: Fencing) =>
  one.target === other.target &&
  one.client === other.client &&
  Math.abs(one.time - other.time) < SAME_OPERATION_SECONDS;

/** The known fencings, and those that only this log shows. */
export function withLogged(known: readonly Fencing[], log: string): Fencing[] {
  const logged = [...log.matchAll(SUCCESS)].map(([, time, target = '', client = '']) => ({
    time: Number(time),
    target,
    client,
  }));
  return [...known, ...logged.filter((fencing) => !known.some((each) => isSame(each, fencing)))];
}

/** How often each node is among the targets, by its short name. */
export function countFencings(targets: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const node of targets.map((target) => target.replace(/\..*/, '')).sort()) counts[node] = (counts[node] ?? 0) + 1;
  return counts;
}

/** How the cluster reacted to a line. That mostly happens after the prompt is back, so it is read from the history. */
import { shortName } from '../../../analysis/facts/clusters';
import { primitiveId } from '../../../analysis/judge/roles';
import { asTranslated } from '../../../text/translated';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import type { Clause } from '../wording/describe';
import { FORMED, failed } from './messages';

/** Enough for a start to time out on several nodes in turn. */
const FAILING_MS = 300_000;
const FORMING_MS = 10_000;
const SAME_RING_MS = 1_000;

/** A line's place in the history. */
export interface Run {
  /** The id of its entry `command.typed`. */
  readonly entry: number;
  readonly end: Millis;
}

const placeOf = (nodes: readonly string[]) => asTranslated([...new Set(nodes.map(shortName))].sort().join(', '));

/** A timer keeps the line that once set it as its cause. What it finds later is not that line's doing. */
const isNewCause = ({ kind, facts }: HistoryEntry): boolean =>
  kind === 'command.typed' || kind === 'token.lost' || (kind === 'resource.failed' && facts.operation === 'monitor');

export function failureNotes(run: Run, history: readonly HistoryEntry[]): Clause[] {
  const caused = new Set<number | null>([run.entry]);
  for (const entry of history)
    if (caused.has(entry.cause) && !isNewCause(entry) && entry.time <= run.end + FAILING_MS) caused.add(entry.id);

  const failures = history.flatMap((entry) => {
    if (entry.kind !== 'resource.failed' || !caused.has(entry.id)) return [];

    const { resource, operation, reason, node } = entry.facts;
    return { node, text: failed(primitiveId(resource), operation, reason) };
  });

  return [...Map.groupBy(failures, ({ text }) => text.en).values()].map((alike) => ({
    place: placeOf(alike.map(({ node }) => node)),
    text: alike[0].text,
    isWarning: true,
  }));
}

/** `started` are the machines on which the line started Corosync. */
export function membershipNotes(run: Run, started: readonly string[], history: readonly HistoryEntry[]): Clause[] {
  const formed = history.findLast(
    ({ id, kind, time, machine, facts }) =>
      kind === 'membership.formed' &&
      id > run.entry &&
      time <= run.end + FORMING_MS &&
      started.includes(machine ?? '') &&
      !facts.left?.length,
  );
  if (!formed) return [];

  // Every member records the ring. Another cluster may have had a ring of that name at another time.
  const members = history
    .filter(({ kind, facts }) => kind === formed.kind && facts.ring === formed.facts.ring)
    .filter(({ time }) => Math.abs(time - formed.time) <= SAME_RING_MS)
    .flatMap(({ machine }) => machine ?? []);

  return members.length > 1 ? [{ place: placeOf(members), text: FORMED, isWarning: false }] : [];
}

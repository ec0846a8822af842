import { causesOf } from '../kernel/history';
import { matchesKind } from '../kernel/history-kinds';
import type { HistoryEntry, StoredHistoryEntry } from '../world/history';

const namesIn = (entries: readonly HistoryEntry[], of: (entry: HistoryEntry) => unknown): string[] => [
  ...new Set(entries.flatMap((entry) => (of(entry) ? String(of(entry)) : []))),
];

/**
 * A history in which the link faults of one action, such as isolating a node, are one entry. It lists their ends as `from`
 * and `to`, leaving out machines that have never been in a cluster unless there are no others.
 */
export function withMergedFaults(history: readonly HistoryEntry[]): readonly HistoryEntry[] {
  const members = new Set<unknown>();
  const mergedInto = new Map<number | null, number>();
  const result: HistoryEntry[] = [];
  let batch: HistoryEntry[] = [];
  for (const [at, original] of history.entries()) {
    const cause = mergedInto.get(original.cause);
    const entry = cause === undefined ? original : { ...original, cause };
    if (entry.kind === 'membership.formed') members.add(entry.machine);
    if (entry.kind !== 'fault.injected') {
      result.push(entry);
      continue;
    }
    batch.push(entry);
    const next = history[at + 1];
    if (next?.kind === entry.kind && next.time === entry.time && next.facts.verdict === entry.facts.verdict) continue;
    const inCluster = batch.filter(({ machine, facts }) => members.has(machine) && members.has(facts.to ?? machine));
    const named = inCluster.length > 0 ? inCluster : batch;
    const [first = entry] = batch;
    const facts = {
      ...(first.facts as StoredHistoryEntry['facts']),
      from: namesIn(named, ({ machine }) => machine),
      to: namesIn(named, (each) => each.facts.to),
      network: namesIn(named, (each) => each.facts.network),
    };
    const merged: StoredHistoryEntry = { ...first, machine: named[0]?.machine ?? null, facts };
    result.push(merged as HistoryEntry);
    for (const { id } of batch) mergedInto.set(id, first.id);
    batch = [];
  }
  return result;
}

/** Steps that happen on the way but explain nothing. */
function isIncidental({ kind, facts }: HistoryEntry): boolean {
  if (kind === 'pacemaker.transition') return Array.isArray(facts.changes) && facts.changes.length === 0;
  return matchesKind(kind, [
    'address.*',
    'fault.removed',
    'pacemaker.joined',
    'pacemaker.membership',
    'unit.started',
    'unit.stopped',
  ]);
}

/** The causes of an entry that matter, nearest first. `history` comes from `withMergedFaults`. */
export function relevantCauses(history: readonly HistoryEntry[], id: number): HistoryEntry[] {
  const [entry, ...chain] = causesOf({ history }, id);
  // The first cause is what somebody did, whatever its kind.
  const kept = chain.filter((cause, at) => at === chain.length - 1 || !isIncidental(cause));
  // Every node reports the same token loss and the same membership.
  return kept.filter(
    ({ kind }, at) =>
      kind !== (kept[at - 1] ?? entry)?.kind || !matchesKind(kind, ['link.*', 'membership.*', 'token.*']),
  );
}

import { fencingsOf } from '../../../views/fencings';
import type { HistoryEntry, StoredHistoryEntry } from '../../../world/history';
import { SAME_FENCING_MS } from './lane-model';

/** Where a fence device hit another machine than its target, adds `hit` to the reports of success and `insteadOf` to the power cut. */
export function withMissedFencings(history: readonly HistoryEntry[]): readonly HistoryEntry[] {
  const machineOf = (node: string) =>
    history.find(({ kind, facts }) => kind === 'pacemaker.joined' && facts.node === node)?.machine ??
    node.replace(/\..*/, '');
  const added = new Map<HistoryEntry, StoredHistoryEntry['facts']>();
  for (const { target, end, hit } of fencingsOf(history, machineOf)) {
    if (!hit?.machine || hit.machine === target) continue;
    added.set(hit, { insteadOf: target });
    if (!end?.facts.ok) continue;
    for (const entry of history)
      if (
        entry.kind === end.kind &&
        entry.facts.node === end.facts.node &&
        Math.abs(entry.time - end.time) < SAME_FENCING_MS
      )
        added.set(entry, { hit: hit.machine });
  }
  return history.map((entry) =>
    added.has(entry)
      ? ({ ...(entry as StoredHistoryEntry), facts: Object.assign({}, entry.facts, added.get(entry)) } as HistoryEntry)
      : entry,
  );
}

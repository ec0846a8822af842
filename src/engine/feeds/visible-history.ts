import { type KindPattern, matchesKind } from '../../kernel/history-kinds';
import { isLocked } from '../../kernel/locks';
import type { HistoryEntry } from '../../world/history';
import type { World } from '../../world/world';
import type { BranchHistories, BranchHistory } from '../protocol';

const INJECTED: readonly KindPattern[] = ['fault.*', 'link.plugged', 'link.unplugged'];
/** What the cluster's own status and logs show of the time before the lab began. */
const SYMPTOM: readonly KindPattern[] = [
  'corosync.ended',
  'membership.*',
  'pacemaker.dc',
  'pacemaker.fenced',
  'pacemaker.fencing',
  'pacemaker.joined',
  'pacemaker.membership',
  'pacemaker.started',
  'pacemaker.stopped',
  'pacemaker.stopping',
  'pacemaker.transition',
  'power.booted',
  'power.crash',
  'power.off',
  'power.on',
  'power.paused',
  'power.resumed',
  'quorum.*',
  'resource.*',
  'ticket.*',
];

/** Cached, because views are compared by identity. */
const filtered = new WeakMap<readonly HistoryEntry[], { key: string; entries: readonly HistoryEntry[] }>();

/**
 * A history as the page may see it. The lock `faults` hides the injected faults. The lock `causes` hides the links from
 * events to their causes, and what was done to the machines before the lab began.
 */
export function visibleHistory(
  world: World,
  history = world.history as readonly HistoryEntry[],
): readonly HistoryEntry[] {
  const [faults, causes] = [isLocked(world, 'faults'), isLocked(world, 'causes')];
  if (!faults && !causes) return history;
  const began = world.lab?.began ?? 0;
  // A branch's history grows in place, so its identity alone says too little.
  const key = `${faults} ${causes} ${began} ${history.length}`;
  const known = filtered.get(history);
  if (known?.key === key) return known.entries;
  const entries = history.flatMap((entry): HistoryEntry[] => {
    if (faults && matchesKind(entry.kind, INJECTED)) return [];
    if (!causes) return [entry];
    if (entry.id >= began) return [{ ...entry, cause: null }];
    const { how: _how, ...facts } = entry.facts;
    return matchesKind(entry.kind, SYMPTOM) ? [{ ...entry, facts, cause: null } as HistoryEntry] : [];
  });
  filtered.set(history, { key, entries });
  return entries;
}

export function visibleHistories(world: World, histories: BranchHistories): BranchHistories {
  const { present, other, began } = histories;
  const visible = (branch: BranchHistory) => ({ ...branch, history: visibleHistory(world, branch.history) });
  // What a drill leaves visible of its set-up is the incident that its ticket reports.
  return {
    ...histories,
    present: visible(present),
    other: other && visible(other),
    began: isLocked(world, 'causes') ? 0 : began,
  };
}

import { isLocked } from '../../lab/locks';
import type { HistoryEntry } from '../../world/history';
import type { World } from '../../world/world';
import type { BranchHistories, BranchHistory } from '../protocol';

const stripped = new WeakMap<readonly HistoryEntry[], readonly HistoryEntry[]>();

/** A history as the page may see it: without the links from events to their causes, if the lab locks them. */
export function visibleHistory(
  world: World,
  history = world.history as readonly HistoryEntry[],
): readonly HistoryEntry[] {
  if (!isLocked(world, 'causes')) return history;
  // Cached, because views are compared by identity.
  const entries = stripped.get(history) ?? history.map((entry) => ({ ...entry, cause: null }));
  stripped.set(history, entries);
  return entries;
}

export function visibleHistories(world: World, { present, other }: BranchHistories): BranchHistories {
  const visible = (branch: BranchHistory) => ({ ...branch, history: visibleHistory(world, branch.history) });
  return { present: visible(present), other: other && visible(other) };
}

import type { HistoryEntry, HistoryKind, HistoryMap } from '../world/history';
import type { World } from '../world/world';

/** Entries kept; older ones are dropped in blocks so that appending stays cheap. */
const HISTORY_LIMIT = 5000;

/**
 * Appends an entry to the history and returns its id. Its cause is `world.cause`, and it becomes the cause of whatever
 * the same handler does next.
 */
export function record<K extends HistoryKind>(
  world: World,
  kind: K,
  machine: string | null,
  facts: HistoryMap[K],
): number {
  const id = world.sequence++;
  world.history.push({ id, time: world.now, kind, machine, facts, cause: world.cause } as HistoryEntry);
  if (world.history.length > HISTORY_LIMIT) world.history.splice(0, HISTORY_LIMIT / 5);
  world.cause = id;
  return id;
}

/** The chain of causes of an entry, itself first. */
export function causesOf(world: { readonly history: readonly HistoryEntry[] }, id: number): HistoryEntry[] {
  const byId = new Map(world.history.map((entry) => [entry.id, entry]));
  const chain: HistoryEntry[] = [];
  for (let entry = byId.get(id); entry; entry = entry.cause === null ? undefined : byId.get(entry.cause)) {
    chain.push(entry);
  }
  return chain;
}

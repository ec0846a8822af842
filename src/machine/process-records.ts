import type { Machine } from '../world/machine';
import type { ProcessRecord } from '../world/unit';

const lists = new WeakMap<Machine['processes'], readonly ProcessRecord[]>();

/**
 * The records of a process table, which must not be in a transaction. Listing an object by sparse numbers is slow, and
 * several watchers do it after each change.
 */
export function recordsOf(processes: Machine['processes']): readonly ProcessRecord[] {
  let list = lists.get(processes);
  if (!list) {
    list = Object.values(processes);
    lists.set(processes, list);
  }
  return list;
}

/** The `shutdown-lock` attribute of a resource's history, which reserves the resource for a node that was shut down. */
import type { Element } from '../../world/xml';
import { updateAt, withAttributes } from '../../xml/tree';
import { descendant } from '../../xml/walk';
import { nodeStateOf } from '../cib/status';
import { OCF } from './agent';
import { STATUS } from './history';

const LOCK = 'shutdown-lock';

/** The `lrm_resource` elements of a node that hold a lock. */
export function locksOn(cib: Element, nodeName: string): Element[] {
  const state = nodeStateOf(cib, nodeName);
  const histories = (state && descendant(state, 'lrm', 'lrm_resources')?.children) ?? [];
  return histories.filter(({ attributes }) => attributes[LOCK] !== undefined);
}

function leavesStopped({ attributes }: Element): boolean {
  if (attributes['op-status'] === String(STATUS.pending)) return attributes.operation !== 'start';
  return attributes['rc-code'] === String(attributes.operation === 'stop' ? OCF.ok : OCF.notRunning);
}

/**
 * Updates a history's shutdown lock after new entries. A stop for a shutdown sets it to `since`, and it is kept while
 * the resource stays stopped.
 */
export function withLockAfter(history: Element, entries: readonly Element[], since: string | undefined): Element {
  const { [LOCK]: held, ...unlocked } = history.attributes;
  const lock = since ?? held;
  if (lock === undefined) return history;
  return entries.every(leavesStopped)
    ? withAttributes(history, { [LOCK]: lock })
    : { ...history, attributes: unlocked };
}

/**
 * Copies a joining node's shutdown locks from the CIB into its new `lrm` element. The locked resources are probed
 * again.
 */
export function withLocks(lrm: Element, cib: Element, nodeName: string): Element {
  const locks = locksOn(cib, nodeName);
  if (locks.length === 0) return lrm;
  return updateAt(lrm, [0], (resources) => {
    const histories = new Map(resources.children.map((history) => [history.attributes.id, history]));
    for (const lock of locks) {
      const own = histories.get(lock.attributes.id) ?? { ...lock, children: [] };
      histories.set(lock.attributes.id, withLockAfter(own, own.children, lock.attributes[LOCK]));
    }
    return { ...resources, children: [...histories.values()] };
  });
}

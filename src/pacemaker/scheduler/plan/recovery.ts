/** Orders resource actions relative to a node's fencing. */

import { entryOf } from '../../../kernel/records';
import type { Node, Primitive, Resource } from '../model/resource';
import type { Task } from '../model/task';
import { cloneOf } from '../model/tree';
import type { Action, Implication } from './action';
import type { Draft } from './draft';
import { outermost } from './phases';

/** The actions that wait for fencing on any node, by their resource's `requires` value. */
const HELD_UP: Readonly<Record<Primitive['requires'], Readonly<Partial<Record<Task, readonly Implication[]>>>>> = {
  nothing: {},
  quorum: { start: ['gates'] },
  fencing: { start: [], promote: [], migrate_to: [] },
  unfencing: { start: [], promote: [], migrate_to: [] },
};

export const requiresFencing = ({ requires }: Primitive): boolean => requires === 'fencing' || requires === 'unfencing';

export function orderRecovery(draft: Draft, fencing: Action, node: Node): void {
  for (const action of draft.actions.filter(({ task }) => task !== 'probe')) {
    const { resource, task } = action;
    if (resource?.kind !== 'primitive') continue;
    // A guest that is still online runs its demotions itself.
    const isLeftToFencing = task === 'stop' || (task === 'demote' && !(node.kind === 'guest' && node.online));
    if (action.node === node && isLeftToFencing) leaveToFencing(draft, resource, action, fencing);
    const implies = entryOf(HELD_UP[resource.requires], task);
    if (implies && (requiresFencing(resource) || mayBeHiddenOn(draft, resource, node)))
      draft.link(fencing, action, implies);
  }
}

/**
 * Whether a resource is allowed on the node and has an unknown state there. A probe of one anonymous instance counts
 * for all.
 */
function mayBeHiddenOn(draft: Draft, resource: Primitive, node: Node): boolean {
  const { parent, unique } = resource;
  const witnesses: readonly Resource[] = parent?.kind === 'clone' && !unique ? parent.children : [resource];
  const isKnown = witnesses.some((each) => each.kind === 'primitive' && each.status.knownOn.has(node));
  return !isKnown && draft.placement.scoreOn(resource, node) !== undefined;
}

/** Turns a stop or demotion on a fenced node into a pseudo-action that completes with the fencing. */
function leaveToFencing(draft: Draft, resource: Primitive, action: Action, fencing: Action): void {
  action.pseudo = true;
  if (resource.unmanaged && !resource.blocked) return;
  action.blocked.cause = null;
  const isStop = action.task === 'stop';
  if (requiresFencing(resource) || action.node?.kind === 'guest') {
    if (cloneOf(resource)?.parent?.kind !== 'bundle') draft.link(fencing, action, ['insists']);
    const whole = isStop && draft.find(outermost(resource), 'stop');
    if (whole) draft.link(fencing, whole, ['insists']);
  }
  if (isStop) draft.stoppedByFencing.push({ resource, stop: action, fencing });
}

/** What the fencing of a node means for the actions of resources. */

import { entryOf } from '../../../kernel/records';
import type { Node, Primitive, Resource } from '../model/resource';
import { cloneOf } from '../model/tree';
import type { Action, Implication } from './action';
import type { Draft } from './draft';
import { notifyOfFencing } from './notifications';
import { outermost } from './phases';

/** The actions that wait for fencing wherever they run, by what their resource requires. */
const HELD_UP: Readonly<Record<Primitive['requires'], Readonly<Record<string, readonly Implication[]>>>> = {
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
    // A guest that is still up carries out its demotions itself.
    const isLeftToFencing = task === 'stop' || (task === 'demote' && !(node.kind === 'guest' && node.online));
    if (action.node === node && isLeftToFencing) leaveToFencing(draft, resource, action, fencing);
    const implies = entryOf(HELD_UP[resource.requires], task);
    if (implies && (requiresFencing(resource) || mayBeHiddenOn(draft, resource, node)))
      draft.link(fencing, action, implies);
  }
}

/** It could run on the node, and no probe has told whether it does. One answers for all anonymous instances. */
function mayBeHiddenOn(draft: Draft, resource: Primitive, node: Node): boolean {
  const { parent, unique } = resource;
  const witnesses: readonly Resource[] = parent?.kind === 'clone' && !unique ? parent.children : [resource];
  const isKnown = witnesses.some((each) => each.kind === 'primitive' && each.status.knownOn.has(node));
  return !isKnown && draft.placement.scoreOn(resource, node) !== undefined;
}

/** A stop or demotion on the fenced node runs no agent, and only marks that the fencing has done its work. */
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
  if (isStop && resource.notify) notifyOfFencing(draft, resource, fencing);
}

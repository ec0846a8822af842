/** With a utilization strategy, orders the stops on a node before the starts and migrations to it. */

import type { Node, Primitive } from '../model/resource';
import type { Task } from '../model/task';
import type { Action } from './action';
import type { Draft } from './draft';

const nameOf = (node: Node): Task => `load_stopped_${node.name}`;

const usesCapacity = ({ cluster }: Draft, resource: Primitive): boolean =>
  cluster.options.placementStrategy !== 'default' && resource.utilization.size > 0 && !resource.unmanaged;

export function addLoadMilestones(draft: Draft, resource: Primitive): void {
  if (!usesCapacity(draft, resource)) return;
  for (const node of [...resource.status.activeOn, ...draft.inTurn(draft.placement.firstCandidates(resource))])
    draft.event(null, nameOf(node), node, true).required.assert({ kind: 'routine' });
}

export function orderLoad(draft: Draft, resource: Primitive): void {
  if (!usesCapacity(draft, resource)) return;
  for (const node of resource.status.activeOn) {
    const milestone = draft.find(null, nameOf(node));
    if (milestone) draft.order({ resource, task: 'stop' }, milestone, ['insists'], { sameNode: true });
  }
  for (const start of draft.all(resource, 'start')) {
    const milestone = start.node && draft.find(null, nameOf(start.node));
    if (!milestone) continue;
    for (const action of [start, ...draft.all(resource, 'migrate_to')]) draft.link(milestone, action);
  }
}

/**
 * Breaks ordering loops between resources that swap nodes by migration, by letting one migrate without waiting for
 * capacity.
 */
export function breakLoadLoops(draft: Draft): void {
  for (const { steps } of [...draft.migrations.values()].reverse()) {
    const departure = steps[0] as Action;
    const at = departure.inputs.findIndex(({ first }) => !first.resource && first.task.startsWith('load_stopped_'));
    const ordering = departure.inputs[at];
    if (ordering && waitsFor(ordering.first, departure)) departure.inputs.splice(at, 1);
  }
}

function waitsFor(action: Action, earlier: Action): boolean {
  const reached = new Set([action]);
  for (const { inputs } of reached)
    for (const { first } of inputs) if (first.required.holds && !first.blocked.holds) reached.add(first);
  return reached.has(earlier);
}

/** Reproduces inconsistencies in the graphs of Pacemaker 2.1.5, mostly actions that wait for an unrunnable action. */

import type { Colocation } from '../model/constraints';
import { INFINITY } from '../model/score';
import { primitivesOf } from '../model/tree';
import { type Action, isCancellation } from './action';
import type { Draft } from './draft';
import { isMovable } from './migration';

export function addOversights(draft: Draft): void {
  for (const action of draft.actions) if (action.blocked.holds) overlookColocation(draft, action);
  for (const colocation of draft.cluster.constraints.colocations) keepMonitorsWithoutPartner(draft, colocation);
  for (const { steps, ruledOut } of draft.migrations.values())
    if (!ruledOut.holds) awaitVoidArrivals(draft, steps[0] as Action);
}

/**
 * Whether an initially required start became blocked by a colocation only after the action `later` had been processed.
 */
function isBlockedLate({ required, inputs, blocked: { cause } }: Action, later: Action): boolean {
  if (!required.holds || required.turn > 0 || cause?.kind !== 'colocation') return false;
  if (inputs.some(({ first, implies }) => first === cause.other && implies.includes('gates'))) return false;
  const { blocked, id } = cause.other;
  return blocked.turn > 0 && blocked.cause?.kind !== 'colocation' && id < later.id;
}

/**
 * Unblocks monitors and a group's `running` pseudo-action if their start was blocked late by a colocation, which
 * Pacemaker does not propagate.
 */
function overlookColocation(draft: Draft, action: Action): void {
  const { intervalMs, task, resource, inputs } = action;
  if (intervalMs === 0 && (task !== 'running' || resource?.kind !== 'group')) return;
  const starts = inputs
    .map(({ first }) => first)
    .filter((first) => first.task === 'start' && !first.pseudo && first.blocked.holds);
  if (starts.length === 0 || !starts.every((start) => isBlockedLate(start, action))) return;
  action.blocked.cause = null;
  for (const start of starts) draft.link(start, action, ['insists']);
}

/** Makes a migration wait for the start of a migratable resource that has no node and is therefore only stopping. */
function awaitVoidArrivals(draft: Draft, departure: Action): void {
  for (const { first } of departure.inputs.slice()) {
    const { task, node, resource } = first;
    if (task !== 'start' || node || resource?.kind !== 'primitive') continue;
    if (!isMovable(draft, resource) || resource.status.activeOn.length !== 1) continue;
    first.required.assert({ kind: 'placement' });
    draft.link(first, departure, ['insists']);
  }
}

/** Suppresses monitor cancellations on a node in maintenance for an interleaved instance that has no partner there. */
function keepMonitorsWithoutPartner(draft: Draft, { dependent, primary, score }: Colocation): void {
  if (score < INFINITY || dependent.kind !== 'clone' || !dependent.interleave || primary.kind !== 'clone') return;
  const hosts = draft.placement.nodesOf(primary);
  for (const instance of primitivesOf(dependent))
    for (const action of draft.actionsOf(instance))
      if (isCancellation(action) && action.node?.maintenance && !hosts.includes(action.node))
        action.blocked.assert({ kind: 'not-planned' });
}

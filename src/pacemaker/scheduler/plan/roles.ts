/** The operations that take a primitive from where it is to where it is placed. */

import type { Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import { homeOf } from '../model/tree';
import type { Cause } from './action';
import { deleteHistory } from './definitions';
import type { Draft } from './draft';
import { awaitUnfencing } from './unfencing';

/** The operations that lead from Stopped up to each role, and those that undo them. */
const ASCENT: Readonly<Record<Role, readonly string[]>> = {
  [Role.Unknown]: [],
  [Role.Stopped]: [],
  [Role.Started]: ['start'],
  [Role.Unpromoted]: ['start'],
  [Role.Promoted]: ['start', 'promote'],
};
const UNDO: Readonly<Record<string, string>> = { start: 'stop', promote: 'demote' };

const PLACEMENT: Cause = { kind: 'placement' };

/**
 * An active resource always gets the operations of a full restart, so that an ordering can call for one. They are
 * required from the outset only as far as its role changes, or if it has to stop for a reason of its own.
 */
export function addRoleChanges(draft: Draft, resource: Primitive): void {
  const { status } = resource;
  const { noQuorumPolicy, removeAfterStop } = draft.cluster.options;
  if (!draft.cluster.hasQuorum && noQuorumPolicy === 'demote' && draft.target(resource).role === Role.Promoted)
    if (status.role >= Role.Unpromoted) draft.revise(resource, { ...draft.target(resource), role: Role.Unpromoted });
  const { node, role } = draft.target(resource);
  for (const source of status.danglingOn) {
    draft.operation(resource, 'stop', source, PLACEMENT);
    if (removeAfterStop) deleteHistory(draft, resource, source);
  }
  if (status.startPending && node) draft.operation(resource, 'start', node, null).shown.assert({ kind: 'pending' });

  const restart = causeOfRestart(draft, resource, node);
  // In maintenance a restart still calls for a start, though only the milestones around it are carried out.
  if (restart && node && (resource.unmanaged === 'node-maintenance' || resource.unmanaged === 'maintenance-mode')) {
    const start = draft.operation(resource, 'start', node, null);
    if (!start.blocked.holds) start.required.assert(restart);
  }

  const held = ASCENT[status.role];
  const wanted = ASCENT[role];
  for (const task of held.toReversed()) {
    const again = task === 'promote' && status.failed ? ({ kind: 'failure' } as const) : null;
    const given = wanted.includes(task) ? null : PLACEMENT;
    descend(
      draft,
      resource,
      UNDO[task] as string,
      node ? (restart ?? given ?? again) : { kind: 'nowhere-to-run' },
      restart,
    );
  }
  if (node && !(resource.blocked && held.length > 0))
    for (const task of wanted) {
      const again = task === 'promote' && status.failed ? ({ kind: 'failure' } as const) : null;
      // What was promoted and is to be unpromoted starts only as a consequence of its stop.
      const renewal = held.length > wanted.length ? null : (restart ?? again);
      ascend(draft, resource, task, node, held.includes(task) ? renewal : PLACEMENT, restart);
    }
}

function causeOfRestart(draft: Draft, resource: Primitive, node: Node | null): Cause | null {
  const { status } = resource;
  const home = homeOf(resource);
  if (isMultiplyActive(resource, node) && /^stop_(start|unexpected)$/.test(resource.multipleActive))
    return { kind: 'multiple-active' };
  if (home && node && home !== node) return PLACEMENT;
  if (status.failed) return status.mustStop ? { kind: 'failure' } : null;
  if (resource.blocked) return { kind: 'failure' };
  if (!home || !node || status.role <= Role.Started) return null;
  return draft.operation(resource, 'start', node, null).required.cause;
}

/** The two ends of a migration that can go on are one activity. Nodes to be fenced count only if that is waited for. */
function isMultiplyActive(resource: Primitive, target: Node | null): boolean {
  const { activeOn, partialMigration } = resource.status;
  if (partialMigration) return partialMigration.target !== target || activeOn.length > 2 || !resource.allowMigrate;
  const awaitsFencing = resource.requires === 'fencing' || resource.requires === 'unfencing';
  return activeOn.filter((node) => awaitsFencing || (node.online && !node.unclean)).length > 1;
}

/** Under `multiple-active=stop_unexpected`, the node on which the resource is left running. */
function isSpared(draft: Draft, resource: Primitive, node: Node, restart: Cause | null): boolean {
  const applies = restart?.kind === 'multiple-active' && resource.multipleActive === 'stop_unexpected';
  return applies && draft.target(resource).node === node && resource.status.activeOn.includes(node);
}

function descend(draft: Draft, resource: Primitive, task: string, cause: Cause | null, restart: Cause | null): void {
  const { activeOn, partialMigration } = resource.status;
  for (const node of activeOn) {
    if (isSpared(draft, resource, node, restart)) continue;
    if (node === partialMigration?.target && restart?.kind !== 'multiple-active' && task === 'stop') continue;
    const action = draft.operation(resource, task, node, cause);
    if (task !== 'stop') continue;
    if (cause?.kind === 'nowhere-to-run' && action.required.holds) action.required.cause = cause;
    if (restart?.kind === 'multiple-active' && resource.multipleActive === 'stop_unexpected')
      action.required.cause = restart;
    if (draft.cluster.options.removeAfterStop && cause) deleteHistory(draft, resource, node);
  }
}

function ascend(
  draft: Draft,
  resource: Primitive,
  task: string,
  node: Node,
  cause: Cause | null,
  restart: Cause | null,
): void {
  if (task === 'promote' && draft.find(resource, 'start', node)?.blocked.holds) return;
  const action = draft.operation(resource, task, node, null);
  if (cause && !action.blocked.holds) draft.operation(resource, task, node, cause);
  if (isSpared(draft, resource, node, restart)) action.pseudo = true;
  if (task === 'start') awaitUnfencing(draft, resource, action, ['triggers']);
}

/** Whether the move to `target` can be made by live migration, as far as the resource itself is concerned. */
export function canMigrate(draft: Draft, resource: Primitive, target: Node): boolean {
  const { status } = resource;
  const home = homeOf(resource);
  if (!resource.allowMigrate || resource.unmanaged || !home || home === target) return false;
  if (status.failed || status.startPending || status.migrationFailed || status.danglingOn.length > 0) return false;
  return !isMultiplyActive(resource, target) && !draft.unclean.has(home) && !draft.unclean.has(target);
}

/** Creates the operations that take a primitive from its current role and nodes to its assigned ones. */

import type { Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import type { Phase } from '../model/task';
import { needsRecovery } from '../model/tree';
import type { Action, Cause } from './action';
import { deleteHistory } from './definitions';
import type { Draft } from './draft';
import { canMigrate } from './migration';
import { isLeftAlone } from './obstacles';
import { requiresFencing } from './recovery';
import { awaitUnfencing } from './unfencing';

/** A primitive's current and next nodes and roles. */
interface Route {
  readonly resource: Primitive;
  /** The nodes on which the resource would have to stop. */
  readonly from: readonly Node[];
  /**
   * The nodes in `from` that count as active. Lost nodes are omitted for a multiply active resource that needs no
   * fencing.
   */
  readonly homes: readonly Node[];
  readonly to: Node | null;
  readonly role: Role;
  readonly nextRole: Role;
}

type Causes = Partial<Record<Phase, Cause>>;

interface Need {
  readonly when: (route: Route, draft: Draft) => boolean;
  readonly tasks: readonly Phase[];
  readonly cause: Cause;
}

const PLACEMENT: Cause = { kind: 'placement' };
const FAILURE: Cause = { kind: 'failure' };
const RESTART: readonly Phase[] = ['demote', 'stop', 'start', 'promote'];

/** The table of roles in README.md. A task's cause comes from the first matching row that lists the task. */
const NEEDS: readonly Need[] = [
  { when: ({ from }) => from.length === 0, tasks: ['start', 'promote'], cause: PLACEMENT },
  { when: ({ to }) => !to, tasks: ['demote', 'stop'], cause: { kind: 'nowhere-to-run' } },
  { when: ({ homes }) => homes.length > 1, tasks: RESTART, cause: { kind: 'multiple-active' } },
  { when: ({ resource }) => needsRecovery(resource), tasks: RESTART, cause: FAILURE },
  { when: ({ homes, from, to }) => (homes[0] ?? from[0]) !== to, tasks: RESTART, cause: PLACEMENT },
  { when: ({ role, nextRole }) => nextRole > role, tasks: ['promote'], cause: PLACEMENT },
  { when: ({ role, nextRole }) => nextRole < role, tasks: ['demote'], cause: PLACEMENT },
  // An instance that is demoted or restarted because of a failure or a changed definition is promoted again.
  { when: ({ resource }, draft) => isRequired(draft, resource, 'demote'), tasks: ['promote'], cause: FAILURE },
  { when: ({ resource }, draft) => isRequired(draft, resource, 'start'), tasks: ['promote'], cause: PLACEMENT },
];

const isRequired = (draft: Draft, resource: Primitive, task: Phase): boolean =>
  draft.find(resource, task)?.required.holds === true;

function routeOf(draft: Draft, resource: Primitive): Route {
  const { node, role: nextRole } = draft.target(resource);
  const { activeOn, partialMigration, role } = resource.status;
  const isResumed = partialMigration && node && canMigrate(draft, resource, node);
  const from = role === Role.Stopped ? [] : isResumed ? [partialMigration.source] : activeOn;
  const isCounted = from.length < 2 || requiresFencing(resource);
  const homes = isCounted ? from : from.filter(({ online, unclean }) => online && !unclean);
  return { resource, from, homes, to: resource.blocked ? null : node, role, nextRole };
}

function causesOf(draft: Draft, route: Route): Causes {
  const causes: Causes = { demote: undefined, stop: undefined, start: undefined, promote: undefined };
  for (const { when, tasks, cause } of NEEDS) if (when(route, draft)) for (const task of tasks) causes[task] ??= cause;
  // An instance that loses the promoted role starts only as a consequence of its stop.
  if (route.role === Role.Promoted && route.nextRole === Role.Unpromoted) causes.start = undefined;
  return causes;
}

/**
 * Adds the demote, stop, start and promote actions that lead from a resource's current nodes and role to its assigned
 * ones. An action that isn't needed yet is added as optional, so that an ordering can make it required later.
 */
export function addRoleChanges(draft: Draft, resource: Primitive): void {
  withholdPromotion(draft, resource);
  const route = routeOf(draft, resource);
  const causes = causesOf(draft, route);
  // A pending start stays in the graph, so that the actions after it wait for it.
  if (route.to && resource.status.startPending)
    draft.operation(resource, 'start', route.to, null).shown.assert({ kind: 'pending' });
  // Create the start first if the promoted role is involved and no stop is needed, to match Pacemaker's action numbers.
  if (route.to && !causes.stop && Math.max(route.role, route.nextRole) === Role.Promoted)
    draft.operation(resource, 'start', route.to, null);
  addDemoteAndStop(draft, route, causes);
  addStartAndPromote(draft, route, causes);
}

/** Under `no-quorum-policy=demote`, an instance without quorum keeps its node but not the promoted role. */
function withholdPromotion(draft: Draft, resource: Primitive): void {
  const { hasQuorum, options } = draft.cluster;
  if (hasQuorum || options.noQuorumPolicy !== 'demote' || resource.requires === 'nothing') return;
  if (resource.unmanaged && resource.parent?.kind !== 'group') return;
  const { node, role } = draft.target(resource);
  if (role === Role.Promoted && resource.status.role >= Role.Unpromoted)
    draft.revise(resource, { node, role: Role.Unpromoted });
}

/** Whether `multiple-active=stop_unexpected` leaves the resource untouched on this node, which is its assigned one. */
const isSpared = ({ resource, homes, to }: Route, node: Node): boolean =>
  node === to && homes.length > 1 && resource.multipleActive === 'stop_unexpected';

function addDemoteAndStop(draft: Draft, route: Route, causes: Causes): void {
  const { resource, role } = route;
  const nodes = route.from.filter((node) => !isSpared(route, node));
  for (const node of resource.status.danglingOn) draft.operation(resource, 'stop', node, { kind: 'obsolete' });
  if (role === Role.Promoted)
    for (const node of nodes) draft.operation(resource, 'demote', node, causes.demote ?? null);
  for (const node of nodes) {
    const { required } = draft.operation(resource, 'stop', node, causes.stop ?? null);
    // Having no node or being multiply active is a more informative cause than an earlier failure.
    if (required.holds && causes.stop && causes.stop !== PLACEMENT) required.cause = causes.stop;
    if (draft.cluster.options.removeAfterStop) deleteHistory(draft, resource, node);
  }
}

const lacksQuorum = ({ blocked: { cause } }: Action): boolean =>
  cause?.kind === 'no-quorum' || cause?.kind === 'quorum-freeze';

function addStartAndPromote(draft: Draft, route: Route, causes: Causes): void {
  const { resource, from, to, nextRole } = route;
  if (!to) return;
  const start = draft.operation(resource, 'start', to, null);
  start.pseudo = isSpared(route, to);
  awaitUnfencing(draft, resource, start, ['triggers']);
  const promote = nextRole === Role.Promoted ? draft.operation(resource, 'promote', to, null) : null;
  if (promote) promote.pseudo = start.pseudo && route.role === Role.Promoted;
  if (lacksQuorum(start)) {
    if (promote) promote.blocked.cause = { kind: 'blocked', other: start, source: null };
    return;
  }
  // On a node in maintenance, a restart is still marked as required. It is omitted from the graph, which stalls the
  // transition.
  const stalls = from.length > 0 && resource.unmanaged === 'node-maintenance' && to.maintenance;
  if (causes.start && (stalls || !isLeftAlone(draft.cluster, resource))) start.required.assert(causes.start);
  if (promote) draft.operation(resource, 'promote', to, causes.promote ?? null);
}

/** The operations that take a primitive from its present role and nodes to those that it is placed in. */

import type { Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import { needsRecovery } from '../model/tree';
import type { Action, Cause } from './action';
import { deleteHistory } from './definitions';
import type { Draft } from './draft';
import { canMigrate } from './migration';
import { isLeftAlone } from './obstacles';
import { requiresFencing } from './recovery';
import { awaitUnfencing } from './unfencing';

/** Where a primitive is, and where it is going. */
interface Route {
  readonly resource: Primitive;
  /** The nodes on which it would have to stop. */
  readonly from: readonly Node[];
  /** Those of them that count. What needs no fencing is taken to be gone from a lost node. */
  readonly homes: readonly Node[];
  readonly to: Node | null;
  readonly role: Role;
  readonly nextRole: Role;
}

type Task = 'demote' | 'stop' | 'start' | 'promote';

type Causes = Partial<Record<Task, Cause>>;

interface Need {
  readonly when: (route: Route, draft: Draft) => boolean;
  readonly tasks: readonly Task[];
  readonly cause: Cause;
}

const PLACEMENT: Cause = { kind: 'placement' };
const FAILURE: Cause = { kind: 'failure' };
const RESTART: readonly Task[] = ['demote', 'stop', 'start', 'promote'];

/** The table of roles in README.md. Of the rows that fit, the first to name a task gives its cause. */
const NEEDS: readonly Need[] = [
  { when: ({ from }) => from.length === 0, tasks: ['start', 'promote'], cause: PLACEMENT },
  { when: ({ to }) => !to, tasks: ['demote', 'stop'], cause: { kind: 'nowhere-to-run' } },
  { when: ({ homes }) => homes.length > 1, tasks: RESTART, cause: { kind: 'multiple-active' } },
  { when: ({ resource }) => needsRecovery(resource), tasks: RESTART, cause: FAILURE },
  { when: ({ homes, from, to }) => (homes[0] ?? from[0]) !== to, tasks: RESTART, cause: PLACEMENT },
  { when: ({ role, nextRole }) => nextRole > role, tasks: ['promote'], cause: PLACEMENT },
  { when: ({ role, nextRole }) => nextRole < role, tasks: ['demote'], cause: PLACEMENT },
  // What the history or a changed definition has taken out of the promoted role goes back to it.
  { when: ({ resource }, draft) => isRequired(draft, resource, 'demote'), tasks: ['promote'], cause: FAILURE },
  { when: ({ resource }, draft) => isRequired(draft, resource, 'start'), tasks: ['promote'], cause: PLACEMENT },
];

const isRequired = (draft: Draft, resource: Primitive, task: Task): boolean =>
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

/** Adds all operations of a restart, so that an ordering can call for those that nothing requires yet. */
export function addRoleChanges(draft: Draft, resource: Primitive): void {
  withholdPromotion(draft, resource);
  const route = routeOf(draft, resource);
  const causes = causesOf(draft, route);
  // A start that is under way stays in the graph, so that what follows it waits.
  if (route.to && resource.status.startPending)
    draft.operation(resource, 'start', route.to, null).shown.assert({ kind: 'pending' });
  // Where the promoted role is involved and nothing asks for a stop, the start has the lowest number.
  if (route.to && !causes.stop && Math.max(route.role, route.nextRole) === Role.Promoted)
    draft.operation(resource, 'start', route.to, null);
  addWayDown(draft, route, causes);
  addWayUp(draft, route, causes);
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

/** Under `multiple-active=stop_unexpected`, nothing runs on the node that it is placed on. */
const isSpared = ({ resource, homes, to }: Route, node: Node): boolean =>
  node === to && homes.length > 1 && resource.multipleActive === 'stop_unexpected';

function addWayDown(draft: Draft, route: Route, causes: Causes): void {
  const { resource, role } = route;
  const nodes = route.from.filter((node) => !isSpared(route, node));
  for (const node of resource.status.danglingOn) draft.operation(resource, 'stop', node, { kind: 'obsolete' });
  if (role === Role.Promoted)
    for (const node of nodes) draft.operation(resource, 'demote', node, causes.demote ?? null);
  for (const node of nodes) {
    const { required } = draft.operation(resource, 'stop', node, causes.stop ?? null);
    // Having no place, or being active twice, says more than a failure that has asked for the stop before.
    if (required.holds && causes.stop && causes.stop !== PLACEMENT) required.cause = causes.stop;
    if (draft.cluster.options.removeAfterStop) deleteHistory(draft, resource, node);
  }
}

const lacksQuorum = ({ blocked: { cause } }: Action): boolean =>
  cause?.kind === 'no-quorum' || cause?.kind === 'quorum-freeze';

function addWayUp(draft: Draft, route: Route, causes: Causes): void {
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
  // On a node in maintenance a restart is required all the same: it is left out of the graph, and stalls it.
  const stalls = from.length > 0 && resource.unmanaged === 'node-maintenance' && to.maintenance;
  if (causes.start && (stalls || !isLeftAlone(draft.cluster, resource))) start.required.assert(causes.start);
  if (promote) draft.operation(resource, 'promote', to, causes.promote ?? null);
}

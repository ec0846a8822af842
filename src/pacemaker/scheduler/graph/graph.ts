/** Turns a plan into the transition graph: the actions that will run, each with those that it waits for. */

import type { Node, Resource } from '../model/resource';
import { INFINITY } from '../model/score';
import { currentNodeOf, historyAlias } from '../model/tree';
import type { Plan } from '../plan';
import { type Action, keyOf, type Ordering, operationOf } from '../plan/action';
import { isLeftAlone } from '../plan/obstacles';
import { END, phaseOf } from '../plan/phases';
import { attributesOf, runsBeforeMove } from './attributes';
import { aliasKey, graphPrimitive } from './names';
import type { GraphAction, Synapse, Transition } from './transition';

const CLUSTER_TASKS = new Set(['stonith', 'do_shutdown', 'clear_failcount', 'lrm_delete']);

export function isInGraph(
  { cluster, unclean }: Plan,
  { required, shown, blocked, resource, task, intervalMs, node, pseudo }: Action,
): boolean {
  if (blocked.holds || !(required.holds || shown.holds)) return false;
  if (resource && !pseudo && node?.kind === 'remote' && unclean.has(node) && !CLUSTER_TASKS.has(task)) return false;
  // An unmanaged resource is still probed and monitored.
  return !resource || intervalMs > 0 || task === 'probe' || !isLeftAlone(cluster, resource);
}

export function transitionOf(plan: Plan): Transition {
  const listed: Action[] = [];
  const add = (actions: readonly Action[]): void => {
    for (let at = actions.length - 1; at >= 0; at--)
      if (isInGraph(plan, actions[at] as Action)) listed.push(actions[at] as Action);
  };
  const list = (resource: Resource): void => {
    if (resource.kind !== 'group') for (const part of partsInOrder(resource)) list(part);
    if (resource.kind !== 'bundle') add(plan.actionsOf(resource));
    if (resource.kind === 'group') for (const member of resource.children) list(member);
  };
  for (const resource of plan.resources) list(resource);
  add(plan.actions.filter(({ resource }) => !resource || resource.kind === 'bundle'));

  const entries = new Array<GraphAction | undefined>(plan.actions.length + 1);
  for (const action of listed) entries[action.id] = graphAction(plan, action);
  // For each action id, the last action that listed it as an input. This removes duplicates from overlapping orderings.
  const awaitedBy = new Array<Action | undefined>(entries.length);
  const synapses = listed.map((action, id): Synapse => {
    const inputs: GraphAction[] = [];
    for (const ordering of action.inputs) {
      const { first } = ordering;
      if (awaitedBy[first.id] === action || !(entries[first.id] || stalls(ordering))) continue;
      awaitedBy[first.id] = action;
      inputs.push(entries[first.id] ?? graphAction(plan, first));
    }
    if (inputs.length > 1) inputs.sort((a, b) => a.id - b.id);
    return { id, priority: priorityOf(action), actions: [entries[action.id] as GraphAction], inputs };
  });
  return { attributes: graphAttributes(plan), synapses };
}

/** Whether an ordering's first action remains an input even though it is not in the graph. */
function stalls({ first, implies }: Ordering): boolean {
  if (!first.required.holds) return false;
  // A required action that is runnable but omitted always remains an input. A blocked one is dropped if the ordering
  // only links it to a collective's pseudo-action or a threshold.
  return !first.blocked.holds || implies.some((each) => each !== 'opens' && each !== 'closes');
}

function partsInOrder(resource: Resource): readonly Resource[] {
  if (resource.kind !== 'bundle' || !resource.clone) return resource.children;
  return [resource.clone, ...resource.children.filter((part) => part !== resource.clone)];
}

function graphAttributes({ cluster }: Plan): Record<string, string> {
  const { configured, startFailureIsFatal } = cluster.options;
  const migrationLimit = configured.get('migration-limit');
  const recheck = cluster.recheckAt();
  return {
    'cluster-delay': configured.get('cluster-delay') ?? '60s',
    'stonith-timeout': configured.get('stonith-timeout') ?? '60s',
    'failed-stop-offset': 'INFINITY',
    'failed-start-offset': startFailureIsFatal ? 'INFINITY' : '1',
    'batch-limit': configured.get('batch-limit') ?? '0',
    transition_id: '0',
    ...(Number(migrationLimit) > 0 ? { 'migration-limit': migrationLimit as string } : {}),
    ...(recheck ? { 'recheck-by': String(recheck) } : {}),
  };
}

/**
 * A synapse's priority. The end of a clone's phase and its post-notifications get INFINITY, so that they run even in an
 * aborted transition.
 */
function priorityOf({ resource, task, meta, operation }: Action): number | null {
  if (!resource) return null;
  const phase = phaseOf(task);
  const endsPhase = resource.kind !== 'group' && phase !== undefined && task === END[phase];
  if (endsPhase || (operation !== null && meta?.notify_type === 'post')) return INFINITY;
  return resource.priority > 0 ? resource.priority : null;
}

function graphAction(plan: Plan, action: Action): GraphAction {
  const { id, resource, pseudo } = action;
  const operation = operationOf(action);
  const kind = pseudo ? 'pseudo_event' : CLUSTER_TASKS.has(operation) ? 'crm_event' : 'rsc_op';
  const node = pseudo && operation !== 'stonith' ? null : action.node;
  const recorded = historyAlias(resource);
  const extra: Record<string, string> = {};
  if (recorded) extra.internal_operation_key = keyOf(action);
  const router = node && kind === 'rsc_op' ? routerOf(plan, action, node) : null;
  if (router) extra.router_node = router.name;
  if (operation === 'lrm_delete') extra.mode = 'cib';
  const lock = resource?.kind === 'primitive' && operation === 'stop' ? resource.status.lock : null;
  if (lock && lock.node === node) extra['shutdown-lock'] = String(lock.since);
  return {
    id,
    kind,
    operation,
    operationKey: recorded ? aliasKey(action, recorded) : keyOf(action),
    node: node?.name ?? null,
    nodeUuid: node?.id ?? null,
    primitive: resource?.kind === 'primitive' && !pseudo ? graphPrimitive(resource) : null,
    attributes: attributesOf(plan, action, node !== null),
    extra,
    downed: node && downedBy(plan, action, node),
  };
}

/**
 * The cluster node that routes an action to a remote or guest node: the connection's host at the time the action runs.
 */
function routerOf(plan: Plan, action: Action, { connection }: Node): Node | null {
  if (!connection) return null;
  const before = currentNodeOf(connection);
  const after = plan.target(connection).node;
  const isEarly = runsBeforeMove(action) && !connection.status.partialMigration;
  return isEarly ? (before ?? after) : (after ?? before);
}

function downedBy(plan: Plan, { operation, task, resource, meta }: Action, node: Node): string[] | null {
  if (operation === 'do_shutdown') return [node.id];
  if (operation === 'stonith') {
    if (meta?.stonith_action === 'on') return null;
    const guests = node.active.flatMap(({ remoteNode }) => (remoteNode?.kind === 'guest' ? remoteNode.id : []));
    return [node.id, ...guests];
  }
  if (task !== 'stop' || resource?.kind !== 'primitive' || !resource.remoteNode) return null;
  // A connection that is active on two nodes and is assigned away from the first is treated as migrating.
  const { activeOn, failed } = resource.status;
  const target = plan.target(resource).node;
  const isHandedOver =
    resource.allowMigrate && !failed && activeOn.length > 1 && target !== null && target !== activeOn[0];
  const goesOn = plan.migrations.has(resource) || isHandedOver;
  return goesOn ? null : [resource.remoteNode.id];
}

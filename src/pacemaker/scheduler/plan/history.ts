/** Creates the actions that the operation history requires, regardless of placement. */

import type { Demand, History, Node, Primitive } from '../model/resource';
import { configuredTask } from '../model/task';
import { currentNodeOf } from '../model/tree';
import { ADDRESS_OF_HOST } from '../state/configuration/bundle';
import { digestTask, parameterDigest } from '../state/status/digests';
import { isFailureCopy } from '../state/status/operation-log';
import type { Action, Cause } from './action';
import { type Draft, step } from './draft';
import { fencingOf, mayFence, stonith } from './fencing';

const CAUSES: Readonly<Record<Demand['cause'], Cause>> = {
  failure: { kind: 'failure' },
  migration: { kind: 'failure' },
  container: { kind: 'failure' },
  'failure-expired': { kind: 'obsolete' },
  'reconnect-interval': { kind: 'obsolete' },
  'parameters-changed': { kind: 'definition-changed' },
  orphan: { kind: 'obsolete' },
  'shutdown-lock-expired': { kind: 'obsolete' },
};

/**
 * Fencing causes that arise from a resource. Such fencing is numbered together with that resource's history actions.
 */
const FOUND_IN_HISTORY = new Set(['resource-failed', 'active-there', 'ticket-lost']);

const isLate = ({ cause, entry }: Demand): boolean =>
  cause === 'orphan' || (cause === 'parameters-changed' && !entry?.id.endsWith('_last_failure_0'));

/**
 * Adds the actions that the history requires. Running monitors get optional actions, so that orderings can reschedule
 * them.
 */
export function addHistoryActions(draft: Draft): void {
  const { cluster } = draft;
  const nodes = inStatusOrder(draft);

  for (const node of nodes)
    if (node.unclean && !FOUND_IN_HISTORY.has(node.unclean.kind) && node.kind === 'cluster' && !node.unseen)
      reserveFencing(draft, node);
  for (const node of nodes)
    for (const history of node.histories) if (!needsNoActions(history)) addActionsOf(draft, history);
  for (const demand of cluster.demands) if (!isLate(demand)) addDemandedAction(draft, demand);
  for (const node of nodes) if (node.unclean?.kind === 'ticket-lost') reserveFencing(draft, node);
}

/** The nodes in status section order, with cluster nodes before remote and guest nodes. */
function inStatusOrder({ cluster }: Draft): Node[] {
  const states = cluster.cib.children.find((each) => each.name === 'status')?.children ?? [];
  const nodes = states.map((state) => cluster.node(state.attributes.uname ?? '')).filter((node) => node !== undefined);
  return [...new Set([...nodes, ...cluster.nodes])].sort((a, b) => Number(!!a.connection) - Number(!!b.connection));
}

/** Creates a node's fencing action early, so that it gets the same action number as in Pacemaker. */
function reserveFencing(draft: Draft, node: Node): void {
  // A cluster that manages no resource fences no node.
  if (draft.cluster.all.every((each) => each.unmanaged)) return;
  if (node.kind !== 'guest' && draft.unclean.has(node) && mayFence(draft, node))
    stonith(draft, node, draft.cluster.options.stonithAction, draft.unclean.get(node) ?? null);
}

const needsNoActions = ({ resource, node, monitors }: History): boolean =>
  monitors.length === 0 && resource.status.demands.length === 0 && !node.unclean && !resource.remoteNode;

function addActionsOf(draft: Draft, { resource, node, monitors, failure }: History): void {
  const demands = resource.status.demands.filter((each) => each.node === node && !isLate(each));
  for (const demand of demands) if (demand.task === 'clear-failcount') addDemandedAction(draft, demand);
  for (const { task, intervalMs } of monitors) draft.operation(resource, configuredTask(task), node, null, intervalMs);
  for (const each of [node, resource.remoteNode]) {
    const cause = each?.unclean;
    if (cause && 'resource' in cause && cause.resource === resource && cause.kind !== 'ticket-lost')
      reserveFencing(draft, each);
  }
  if (failure?.onFail === 'reconnect' && resource.remoteNode?.unclean) reserveFencing(draft, resource.remoteNode);
  for (const demand of demands) addDemandedAction(draft, demand);
}

function addDemandedAction(draft: Draft, { resource, task, node, cause }: Demand): void {
  if (task === 'clear-failcount') clearFailCount(draft, resource, node, CAUSES[cause]);
  else if (task === 'clear-history') draft.event(resource, 'lrm_delete', node, false).required.assert(CAUSES[cause]);
  else if (cause !== 'container' || resource.status.activeOn.includes(node))
    draft.operation(resource, task, node, CAUSES[cause]);
}

export function clearFailCount(draft: Draft, resource: Primitive, node: Node, cause: Cause): Action {
  const action = draft.event(resource, 'clear_failcount', node, false);
  action.meta = { op_no_wait: 'true' };
  action.required.assert(cause);
  if (!draft.placement.isOnline(node) && node.kind !== 'guest') action.blocked.assert({ kind: 'node-offline' });
  return action;
}

/** Clears the fail counts of orphans, and of bundle connections whose address has changed. */
export function clearObsoleteFailures(draft: Draft): void {
  const { cluster } = draft;
  const orphans = cluster.resources.filter((each) => each.orphan && each.kind === 'primitive') as Primitive[];
  for (const node of cluster.nodes)
    for (const orphan of orphans)
      if (draft.placement.isOnline(node) && cluster.failCount(orphan, node).count > 0)
        clearFailCount(draft, orphan, node, CAUSES.orphan);
  for (const { connection } of cluster.nodes) if (connection) clearFailuresAtOldAddress(draft, connection);
}

/** A bundle's connection has its container's host as its address, so a new host counts as a changed parameter. */
function clearFailuresAtOldAddress(draft: Draft, connection: Primitive): void {
  const { cluster } = draft;
  const { container } = connection;
  const host = container && (draft.target(container).node ?? currentNodeOf(container));
  if (!host || cluster.parameters(connection, null).get('addr') !== ADDRESS_OF_HOST) return;
  for (const { node, entries } of connection.status.histories)
    for (const entry of entries) {
      if (!isFailureCopy(entry) || (entry.task !== 'start' && entry.task !== 'monitor')) continue;
      const parameters = cluster.digestParameters(connection, digestTask(entry), entry.intervalMs, node);
      const digest = entry.xml.attributes['op-digest'];
      if (digest !== undefined && digest !== parameterDigest(parameters.set('addr', host.name)))
        clearFailCount(draft, connection, node, CAUSES['parameters-changed']);
    }
}

export function orderCleanUps(draft: Draft, resource: Primitive): void {
  for (const clear of draft.all(resource, 'clear_failcount')) {
    if (resource.orphan) draft.order(clear, step(resource, 'stop'));
    if (!resource.remoteNode) continue;
    draft.order(clear, step(resource, 'start'));
    // Clear the failure only after fencing, because it is what stops the cluster from reconnecting too early.
    const fencing = resource.reconnectIntervalMs > 0 && draft.unclean.has(resource.remoteNode);
    if (fencing && mayFence(draft, resource.remoteNode)) draft.link(fencingOf(draft, resource.remoteNode), clear);
  }
  for (const deletion of draft.all(resource, 'delete')) {
    draft.order(step(resource, 'stop'), deletion);
    draft.order(deletion, step(resource, 'start'));
  }
  for (const reload of draft.all(resource, 'reload-agent'))
    for (const task of ['stop', 'demote'] as const) draft.order(reload, step(resource, task));
}

/** Schedules restarts, reloads and monitor changes when the configuration differs from what operations ran with. */

import type { HistoryEntry } from '../model/history';
import type { History, Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import { configuredTask } from '../model/task';
import { cloneOf, historyAlias } from '../model/tree';
import type { Cause } from './action';
import type { Draft } from './draft';
import { clearFailCount } from './history';
import { cancel } from './monitors';
import { unfenceAgain } from './unfencing';

const CHANGED: Cause = { kind: 'definition-changed' };
const OBSOLETE: Cause = { kind: 'obsolete' };

/** The non-recurring operations whose history entries show which parameters a resource runs with. */
const TASKS_WITH_PARAMETERS = new Set(['start', 'monitor', 'promote', 'migrate_from']);

export function addDefinitionChanges(draft: Draft): void {
  for (const node of draft.cluster.nodes)
    if (!node.unclean && (node.maintenance || (node.online && !node.standby && !node.shuttingDown))) {
      // Skip the many histories that only show that the resource is inactive on the node.
      for (const history of node.histories)
        if (history.agentChanged || history.resource.orphan || history.resource.status.activeOn.includes(node))
          for (const resource of subjectsOf(draft, history)) checkDefinition(draft, resource, history);
    }
}

/**
 * The primitives that a history applies to. One with an instance number or a changed agent applies to every instance
 * that uses its id.
 */
function subjectsOf({ cluster }: Draft, { resource, id, entries, agentChanged }: History): readonly Primitive[] {
  if (entries.length === 0) return [];
  if (!agentChanged && !/:\d+$/.test(id)) return [resource];
  return cluster
    .instancesOf(resource.baseId)
    .filter((each) => each.id === id || historyAlias(each) === id) as Primitive[];
}

function checkDefinition(draft: Draft, resource: Primitive, { node, agentChanged, sinceStart }: History): void {
  const isActive = resource.status.activeOn.includes(node);
  if (resource.orphan) {
    // An anonymous instance's history belongs to the whole clone, so it is not deleted with an orphaned instance.
    if (cloneOf(resource)?.unique !== false) deleteHistory(draft, resource, node);
    return;
  }
  if (agentChanged) {
    unfenceAgain(draft, resource, node, 'device-redefined');
    if (isActive) draft.operation(resource, 'stop', node, OBSOLETE);
    deleteHistory(draft, resource, node);
    if (isActive) restart(draft, resource, OBSOLETE);
  }
  for (const entry of isActive ? sinceStart : []) {
    const changed =
      entry.intervalMs > 0
        ? checkMonitorDefinition(draft, resource, node, entry)
        : checkStartDefinition(draft, resource, node, entry);
    if (changed && draft.cluster.failCount(resource, node).count > 0) clearFailCount(draft, resource, node, CHANGED);
  }
}

/** Schedules a restart by requiring the start, whose ordering then requires the stop. */
function restart(draft: Draft, resource: Primitive, cause: Cause): void {
  draft.operation(resource, 'start', draft.target(resource).node, cause);
}

export function deleteHistory(draft: Draft, resource: Primitive, node: Node): void {
  if (!resource.status.failed && node.online && !node.unclean) draft.operation(resource, 'delete', node, OBSOLETE);
}

/** Cancels or reschedules a recurring operation whose definition changed. Returns whether it changed. */
function checkMonitorDefinition(draft: Draft, resource: Primitive, node: Node, entry: HistoryEntry): boolean {
  const { cluster } = draft;
  const { intervalMs } = entry;
  const task = configuredTask(entry.task);
  const inMaintenance = resource.maintenance || node.maintenance;
  const op = resource.operations.find((op) => op.enabled && op.task === task && op.intervalMs === intervalMs);
  if (inMaintenance || !op) {
    if (inMaintenance || cluster.options.stopOrphanActions)
      cancel(draft.operation(resource, task, node, null, intervalMs), entry.callId);
    return !inMaintenance;
  }
  const change = cluster.definitionChange(resource, node, entry);
  if (change === 'none' || change === 'private') return false;
  const isStillWanted = (op.role === Role.Stopped) !== (draft.target(resource).node === node);
  if (isStillWanted) draft.operation(resource, task, node, CHANGED, intervalMs);
  return true;
}

function checkStartDefinition(draft: Draft, resource: Primitive, node: Node, entry: HistoryEntry): boolean {
  if (!TASKS_WITH_PARAMETERS.has(entry.task)) return false;
  const change = draft.cluster.definitionChange(resource, node, entry);
  if (change === 'none' || change === 'private') return false;
  const canReload = change !== 'restart' && entry.xml.attributes['op-restart-digest'] !== undefined;
  unfenceAgain(draft, resource, node, canReload ? 'device-reloaded' : 'device-changed');
  if (!canReload) restart(draft, resource, CHANGED);
  else if (resource.status.startPending) draft.operation(resource, 'stop', node, CHANGED);
  else if (!resource.status.failed && !resource.unmanaged) draft.operation(resource, 'reload-agent', node, CHANGED);
  return true;
}

/** A resource that is stopped or demoted anyway needs no reload. */
export function dropNeedlessReloads(draft: Draft): void {
  for (const { task, resource, required } of draft.actions)
    if (
      task === 'reload-agent' &&
      (['stop', 'demote'] as const).some((each) => draft.find(resource, each)?.required.holds)
    )
      required.cause = null;
}

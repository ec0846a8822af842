/** Recurring operations: those that suit a resource's next role are scheduled, the others cancelled. */

import { Exit } from '../model/history';
import type { ConfiguredOperation, Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import { type Action, type Cause, type Implication, isCancellation } from './action';
import { type Draft, step } from './draft';
import { isPhase } from './phases';

const NOT_MONITORED: Cause = { kind: 'not-monitored' };
const FOLLOWS: readonly Implication[] = ['triggers', 'gates'];

/** Turns the action of a running monitor into its cancellation. */
export function cancel(monitor: Action, callId?: number): void {
  monitor.operation = 'cancel';
  const call = callId === undefined ? null : { call_id: String(callId) };
  monitor.meta = { ...call, ...monitor.meta, operation: monitor.task };
  monitor.required.assert({ kind: 'obsolete' });
}

export function addMonitors(draft: Draft, resource: Primitive): void {
  const { node, role } = draft.target(resource);
  if (!node) blockActivity(draft, resource);
  if (resource.maintenance || resource.blocked) return;
  const recurring = resource.operations.filter(
    (op, _, all) =>
      op.intervalMs > 0 &&
      op.enabled &&
      !isPhase(op.task) &&
      // Two that have the same name and interval cannot be told apart, so neither runs.
      !all.some((each) => each !== op && each.task === op.task && each.intervalMs === op.intervalMs),
  );
  if (node && !node.maintenance)
    for (const op of recurring) if (op.role !== Role.Stopped) monitorActive(draft, resource, op, node, role);
  if (resource.unique && !node?.maintenance)
    for (const op of recurring) if (op.role === Role.Stopped) monitorInactive(draft, resource, op, node);
}

/** A resource without a place is neither started nor monitored, whatever an ordering says. */
export function blockActivity(draft: Draft, resource: Primitive): void {
  const watchesStopped = ({ task, intervalMs }: Action) =>
    resource.operations.some((op) => op.role === Role.Stopped && op.task === task && op.intervalMs === intervalMs);
  for (const action of draft.actionsOf(resource))
    if (action.task === 'start' || (action.intervalMs > 0 && !isCancellation(action) && !watchesStopped(action)))
      action.blocked.assert({ kind: 'not-planned' });
}

function monitorActive(draft: Draft, resource: Primitive, op: ConfiguredOperation, node: Node, role: Role): void {
  const running = draft.find(resource, op.task, node, op.intervalMs);
  const start = draft.find(resource, 'start', node);
  if (op.role === Role.Unknown ? role === Role.Promoted : op.role !== role) {
    // A restart ends it anyway. One that has been redefined is neither renewed nor cancelled.
    if (!running || isCancellation(running)) return;
    const restarts = start?.required.holds && role >= resource.status.role;
    if (running.required.holds || restarts) running.blocked.assert({ kind: 'obsolete' });
    else cancel(running);
    return;
  }
  const isDue = !running || start?.required.holds;
  const monitor = draft.operation(resource, op.task, node, isDue ? NOT_MONITORED : null, op.intervalMs);
  if (start?.blocked.holds) monitor.blocked.assert({ kind: 'blocked', other: start, source: null });
  if (role === Role.Promoted) monitor.meta = { op_target_rc: String(Exit.Promoted) };
  if (draft.unclean.has(node)) monitor.blocked.assert({ kind: 'node-unclean' });
}

/** A monitor of the role Stopped watches the nodes on which the resource is not to be. */
function monitorInactive(draft: Draft, resource: Primitive, op: ConfiguredOperation, target: Node | null): void {
  for (const node of draft.cluster.nodes) {
    const running = draft.find(resource, op.task, node, op.intervalMs);
    if (node === target) {
      if (running) cancel(running);
      continue;
    }
    const stop = draft.find(resource, 'stop', node);
    const isDue = !running || stop?.required.holds;
    const monitor = draft.operation(resource, op.task, node, isDue ? NOT_MONITORED : null, op.intervalMs);
    monitor.meta = { op_target_rc: String(Exit.NotRunning) };
    if (stop?.blocked.holds) monitor.blocked.assert({ kind: 'blocked', other: stop, source: null });
    if (draft.unclean.has(node)) monitor.blocked.assert({ kind: 'node-unclean' });
  }
}

export function orderMonitors(draft: Draft, resource: Primitive): void {
  const { node, role } = draft.target(resource);
  const current = resource.status.role;
  for (const action of draft.actionsOf(resource)) {
    if (action.intervalMs === 0) continue;
    const op = resource.operations.find((each) => each.task === action.task && each.intervalMs === action.intervalMs);
    if (isCancellation(action)) {
      if (action.meta?.call_id !== undefined) draft.order(step(resource, 'stop'), action);
      const change = op?.role === Role.Stopped ? 'start' : current === Role.Promoted ? 'demote' : 'promote';
      if (op && action.node === node && (change !== 'promote' || role === Role.Promoted))
        draft.order(action, step(resource, change), ['gates']);
    } else if (!op || resource.unmanaged) {
    } else if (op.role === Role.Stopped) {
      for (const task of ['probe', 'stop']) {
        const before = draft.find(resource, task, action.node);
        if (before) draft.order(before, action, task === 'stop' ? FOLLOWS : ['gates']);
      }
    } else if (action.node === node) {
      draft.order(step(resource, 'start'), action, FOLLOWS);
      for (const reload of draft.all(resource, 'reload-agent')) draft.link(reload, action, FOLLOWS);
      if (role === Role.Promoted) draft.order(step(resource, 'promote'), action, ['gates']);
      else if (current === Role.Promoted) draft.order(step(resource, 'demote'), action, ['gates']);
    }
  }
}

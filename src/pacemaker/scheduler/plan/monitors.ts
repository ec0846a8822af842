/**
 * Schedules and cancels recurring operations, by comparing those needed after the transition with those running now.
 */

import { Exit } from '../model/history';
import type { ConfiguredOperation, Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import { configuredTask, type Task } from '../model/task';
import { type Action, type Implication, isCancellation } from './action';
import { type Draft, step } from './draft';

const EXPECT_STOPPED = { op_target_rc: String(Exit.NotRunning) };
const EXPECT_PROMOTED = { op_target_rc: String(Exit.Promoted) };

const isSame = (a: ConfiguredOperation, b: ConfiguredOperation | Action): boolean =>
  a.task === b.task && a.intervalMs === b.intervalMs;

const matchesRole = (op: ConfiguredOperation, role: Role): boolean =>
  op.role === Role.Unknown ? role !== Role.Promoted : op.role === role;

export function addMonitors(draft: Draft, resource: Primitive): void {
  if (resource.maintenance || resource.blocked || resource.operations.length === 0) return;
  const target = draft.target(resource);
  for (const { op, node } of possibleMonitors(draft, resource)) {
    const role = node === target.node ? target.role : Role.Stopped;
    const running = draft.find(resource, configuredTask(op.task), node, op.intervalMs);
    if (matchesRole(op, role)) {
      const monitor =
        running ?? draft.operation(resource, configuredTask(op.task), node, { kind: 'not-monitored' }, op.intervalMs);
      if (role === Role.Stopped) monitor.meta = EXPECT_STOPPED;
      else if (role === Role.Promoted) monitor.meta = EXPECT_PROMOTED;
      if (node.kind !== 'guest' && draft.unclean.has(node)) monitor.blocked.assert({ kind: 'node-unclean' });
    } else if (running && !isCancellation(running)) {
      if (isSuperseded(draft, resource, running)) running.blocked.assert({ kind: 'obsolete' });
      else {
        cancel(running);
        if (op.role === Role.Stopped) draft.order(running, step(resource, 'start'), ['gates']);
      }
    }
  }
}

/** Each enabled recurring `op` paired with each node on which it may be needed, in action number order. */
function possibleMonitors(draft: Draft, resource: Primitive): { op: ConfiguredOperation; node: Node }[] {
  const { operations, unique } = resource;
  const { node } = draft.target(resource);
  const usable = operations.filter(
    (op) => op.intervalMs > 0 && op.enabled && !operations.some((other) => other !== op && isSame(op, other)),
  );
  const whereActive = node && !node.maintenance ? usable.filter((op) => op.role !== Role.Stopped) : [];
  // Stopped-role monitors need a unique resource, because an agent cannot tell anonymous instances apart.
  const whereStopped = unique ? usable.filter((op) => op.role === Role.Stopped) : [];
  const possible = whereActive.map((op) => ({ op, node: node as Node }));
  for (const op of whereStopped) for (const each of draft.cluster.nodes) possible.push({ op, node: each });
  return possible;
}

/**
 * Whether a running monitor is dropped without a cancel action, because its definition changed or its instance restarts
 * to be promoted.
 */
function isSuperseded(draft: Draft, resource: Primitive, { node, required }: Action): boolean {
  const restarts = draft.find(resource, 'start', node)?.required.holds === true;
  return required.holds || (restarts && draft.find(resource, 'promote', node) !== undefined);
}

/**
 * Turns a running monitor's action into a cancellation. `callId` is given if the cancellation is not due to a role
 * change.
 */
export function cancel(monitor: Action, callId?: number): void {
  if (isCancellation(monitor)) return;
  monitor.operation = 'cancel';
  monitor.meta = { ...(callId !== undefined && { call_id: String(callId) }), operation: monitor.task };
  monitor.required.cause = { kind: 'obsolete' };
}

/**
 * A task of the same resource that a monitor waits for, on its own node or on any node, with the ordering's
 * implications.
 */
type Prerequisite = {
  readonly task: Task;
  readonly where: 'there' | 'anywhere';
  readonly implies: readonly Implication[];
};

const after = (task: Task, where: Prerequisite['where'], ...implies: Implication[]): Prerequisite => ({
  task,
  where,
  implies,
});

const WHILE_ACTIVE: readonly Prerequisite[] = [
  after('start', 'there', 'triggers', 'gates'),
  after('reload-agent', 'anywhere', 'triggers', 'gates'),
];

/** The actions that a monitor waits for, by the role that it expects. */
const PREREQUISITES: Readonly<Record<Role, readonly Prerequisite[]>> = {
  [Role.Unknown]: [],
  [Role.Stopped]: [after('probe', 'there', 'gates'), after('stop', 'there', 'triggers', 'gates')],
  [Role.Started]: [...WHILE_ACTIVE, after('demote', 'anywhere', 'gates')],
  [Role.Unpromoted]: [...WHILE_ACTIVE, after('demote', 'anywhere', 'gates')],
  [Role.Promoted]: [...WHILE_ACTIVE, after('promote', 'anywhere', 'gates')],
};

/**
 * The operation that leaves each role without a stop. The old role's monitor must be canceled first, or it would report
 * a failure.
 */
const ROLE_CHANGE: Partial<Record<Role, Task>> = { [Role.Unpromoted]: 'promote', [Role.Promoted]: 'demote' };

export function orderMonitors(draft: Draft, resource: Primitive): void {
  const target = draft.target(resource);
  for (const action of draft.actionsOf(resource)) {
    if (action.intervalMs === 0) continue;
    if (isCancellation(action)) orderCancellation(draft, resource, action);
    else if (resource.blocked) action.blocked.assert({ kind: 'unmanaged' });
    else if (action.meta === EXPECT_STOPPED) awaitPrerequisites(draft, resource, action, Role.Stopped);
    else if (!target.node && draft.placement.hadTurn(resource)) action.blocked.assert({ kind: 'not-planned' });
    // A start does not reschedule a monitor that is no longer configured or is configured twice.
    else if (action.node === target.node && resource.operations.filter((op) => isSame(op, action)).length === 1)
      awaitPrerequisites(draft, resource, action, target.role);
  }
}

function awaitPrerequisites(draft: Draft, resource: Primitive, monitor: Action, role: Role): void {
  for (const { task, where, implies } of PREREQUISITES[role])
    for (const first of draft.all(resource, task)) {
      if (!first.node || (where === 'there' && first.node !== monitor.node)) continue;
      // An unmanaged resource's monitors get no orderings, but are blocked if a prerequisite is blocked.
      if (!resource.unmanaged) draft.link(first, monitor, implies);
      else if (first.blocked.holds) monitor.blocked.assert({ kind: 'blocked', other: first, source: null });
    }
}

function orderCancellation(draft: Draft, resource: Primitive, cancellation: Action): void {
  const change = ROLE_CHANGE[resource.status.role];
  if (cancellation.meta?.call_id) for (const stop of draft.all(resource, 'stop')) draft.link(stop, cancellation);
  else if (change) draft.order(cancellation, step(resource, change), ['gates']);
}

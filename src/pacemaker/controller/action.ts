import { schedule } from '../../kernel/events';
import { entryOf } from '../../kernel/records';
import type { ActiveAction, ActiveTransition } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { setAttribute } from '../attributes/attributes';
import { liveCib } from '../cib/live';
import type { Agents } from '../executor/agent';
import { operationDigests } from '../executor/digest';
import { cancelRecurring, enqueue, type OperationOrder } from '../executor/executor';
import { STATUS } from '../executor/history';
import { eraseFromHistory, REPORT_DELAY } from '../executor/report';
import { locksOn } from '../executor/shutdown-lock';
import { logMessage } from '../journal';
import { executorNamed, hasPacemaker, holderOf, type PacemakerMachine, partitionDc, peerNamed } from '../peers';
import { isTrue } from '../scheduler/values/interval';
import { unixSeconds } from '../time';
import { abortTransition, requestDecision } from './decide';
import { fence } from './fencing-request';
import { findAction } from './graph';
import { liveOption, setOption } from './options';
import { scheduleExit } from './shutdown';

declare module '../../kernel/events' {
  interface EventMap {
    /** A transition action arrives at the node that executes it. */
    'pacemaker.dispatch': { machine: string; dc: string; transition: number; action: number };
  }
}

/** The state of an action just after it was fired. `running` means that its result arrives later. */
export type ActionOutcome = 'running' | 'done' | 'failed';

/** The time in ms for an action to travel from the DC to a node's executor. */
const DISPATCH_DELAY = 15;
/** The delay in ms before the scheduler runs after a resource's history is deleted. */
const REMOVAL_DECISION = 20;

/** Operations that the controller performs itself, without running an agent. */
const CRM_OPERATIONS: readonly string[] = ['clear_failcount', 'lrm_delete', 'lrm_refresh', 'cancel'];

export function fireAction(
  world: World,
  dc: PacemakerMachine,
  transition: ActiveTransition,
  action: ActiveAction,
): ActionOutcome {
  if (action.operation === 'do_shutdown') return shutDown(world, dc, action);
  if (action.operation === 'stonith') {
    fence(world, dc, action);
    return 'running';
  }
  const target = action.node === null ? undefined : executorNamed(world, dc.name, action.node);
  if (CRM_OPERATIONS.includes(action.operation)) return clusterAction(world, dc, target, action);
  if (!target) return fireAtUnreachableNode(world, dc, action);
  action.firedAt = world.now;
  const locally = target.name === dc.name ? ' locally' : '';
  logMessage(
    world,
    dc,
    'controld',
    'notice',
    `Initiating ${action.operation} operation ${action.operationKey}${locally} on ${action.node}`,
    `action ${action.id}`,
  );
  schedule(
    world,
    DISPATCH_DELAY,
    'pacemaker.dispatch',
    { machine: target.name, dc: dc.name, transition: transition.id, action: action.id },
    { machine: target.name },
  );
  return 'running';
}

/** The action stays pending if the DC, or the host of a remote node's connection, has yet to notice the loss. */
function fireAtUnreachableNode(world: World, dc: PacemakerMachine, action: ActiveAction): ActionOutcome {
  const node = action.node ?? '';
  if (holderOf(world, dc.name, node)) return 'running';
  if (!dc.pacemaker.controller.joined.includes(node)) return 'failed';

  action.firedAt = world.now;
  return 'running';
}

/** Hands a dispatched action to the node's executor. */
export function dispatch(
  world: World,
  payload: { machine: string; dc: string; transition: number; action: number },
  agents: Agents,
): void {
  const machine = world.machines[payload.machine];
  const dc = entryOf(world.machines, payload.dc);
  if (!hasPacemaker(machine) || !hasPacemaker(dc)) return;
  const transition = dc.pacemaker.controller.transition;
  if (transition?.id !== payload.transition) return;
  const action = findAction(transition, payload.action);
  if (!action?.primitive) return;
  if (action.operation === 'delete') {
    deleteResource(world, machine, action, `${action.id}:${transition.id}:0:${dc.pacemaker.controller.uuid}`);
    return;
  }
  enqueue(world, machine, orderOf(dc, transition, action, action.primitive, agents), agents.find);
}

/** Converts a transition action into a request for the executor. */
export function orderOf(
  dc: PacemakerMachine,
  transition: ActiveTransition,
  action: ActiveAction,
  { id: resource, class: standard, provider, type }: NonNullable<ActiveAction['primitive']>,
  agents: Agents,
): OperationOrder {
  const primitive = { class: standard, provider, type };
  const number = (name: string) => Number.parseInt(entryOf(action.attributes, name) ?? '0', 10) || 0;
  const intervalMs = number('CRM_meta_interval');
  const shutdownLock = action.extra['shutdown-lock'];
  const facts = agents.facts(primitive);
  const operation = action.operation === 'reload-agent' && !facts.hasReloadAgent ? 'reload' : action.operation;
  return {
    resource,
    operation,
    operationKey: `${resource}_${operation}_${intervalMs}`,
    intervalMs,
    timeoutMs: number('CRM_meta_timeout'),
    primitive,
    digests: operationDigests(action.operation, intervalMs, action.attributes, facts),
    parameters: { ...action.attributes },
    transitionKey: `${action.id}:${transition.id}:${number('CRM_meta_op_target_rc')}:${dc.pacemaker.controller.uuid}`,
    ...(shutdownLock !== undefined && { shutdownLock }),
  };
}

/** Deletes the history of a resource that is no longer configured, and reports success to the DC. */
function deleteResource(world: World, machine: PacemakerMachine, action: ActiveAction, transitionKey: string): void {
  const resource = resourceName(action);
  forgetResource(world, machine, resource);
  onHistoryRemoved(world, machine, resource);
  const { operation } = action;
  const report = {
    operation,
    operationKey: action.operationKey,
    intervalMs: 0,
    transitionKey,
    rc: 0,
    reason: '',
    ignored: false,
  };
  const { nodeName } = machine.pacemaker;
  const about = { machine: machine.name, node: nodeName, resource, status: STATUS.done };
  schedule(world, REPORT_DELAY, 'pacemaker.result', { ...about, ...report });
}

/** The resource's id in the executor, where anonymous clone instances have no instance number. */
function resourceName(action: ActiveAction): string {
  return action.primitive?.id ?? '';
}

/** Performs `do_shutdown`, which gives a node permission to leave the cluster. */
function shutDown(world: World, dc: PacemakerMachine, action: ActiveAction): ActionOutcome {
  const target = action.node === null ? undefined : peerNamed(world, dc.name, action.node);
  if (target) scheduleExit(world, target);
  return 'done';
}

function clusterAction(
  world: World,
  dc: PacemakerMachine,
  target: PacemakerMachine | undefined,
  action: ActiveAction,
): ActionOutcome {
  const resource = action.primitive?.id ?? '';
  const node = action.node ?? '';
  switch (action.operation) {
    case 'clear_failcount':
      // Also delete the recorded failure, since a fatal one would keep a corrected resource from starting.
      if (target) forgetOperation(world, target, resource, `${resource}_last_failure_0`);
      clearFailures(world, dc, node, resource, action.attributes);
      // After reconnect_interval, only the recorded failure keeps a remote connection stopped, so recalculate without
      // it.
      if (target && action.primitive?.type === 'remote') {
        forgetOperation(world, target, resource, `${resource}_last_failure_0`);
        abortTransition(world, dc, 'Resource operation removal', null);
      }
      return 'done';
    case 'cancel': {
      const name = action.attributes.CRM_meta_operation ?? 'monitor';
      const key = `${resource}_${name}_${action.attributes.CRM_meta_interval ?? '0'}`;
      if (target) {
        cancelRecurring(world, target, resource, key);
        forgetOperation(world, target, resource, key);
      }
      return 'done';
    }
    case 'lrm_delete':
      if (target) forgetResource(world, target, resource);
      else eraseFromHistory(world, dc.name, node, 'lrm_resource', resource);
      return 'done';
    default:
      return 'done';
  }
}

/** Removes fail counts and failure times of a resource on a node, for one operation or for all. */
export function clearFailures(
  world: World,
  dc: PacemakerMachine,
  node: string,
  resource: string,
  attributes: Readonly<Record<string, string>> = {},
): void {
  const operation = attributes.CRM_meta_operation;
  const suffix = operation === undefined ? null : `#${operation}_${attributes.CRM_meta_interval ?? '0'}`;
  for (const name of Object.keys(entryOf(dc.pacemaker.attributes, node) ?? {})) {
    const found = /^(fail-count|last-failure)-(.*)$/.exec(name);
    if (!found) continue;
    const [subject = '', detail] = (found[2] as string).split('#');
    if (subject !== resource || (suffix !== null && detail !== undefined && `#${detail}` !== suffix)) continue;
    setAttribute(world, dc.name, node, name, null);
  }
}

function forgetOperation(world: World, target: PacemakerMachine, resource: string, key: string): void {
  const history = entryOf(target.pacemaker.executor.history, resource);
  if (history) delete history.operations[key];
  eraseFromHistory(world, target.name, target.pacemaker.nodeName, 'lrm_rsc_op', key);
}

/** Clears a resource's shutdown lock on a node. Returns false if the cluster doesn't use such locks. */
export function clearShutdownLock(world: World, dc: PacemakerMachine, node: string, resource: string): boolean {
  const cib = liveCib(dc);
  if (!cib || !locksOn(cib, node).some(({ attributes }) => attributes.id === resource))
    return isTrue(liveOption(dc, 'shutdown-lock'));
  eraseFromHistory(world, dc.name, node, 'lrm_resource', resource);
  onHistoryRemoved(world, dc, resource);
  return true;
}

/** Deletes a resource's history at a client's request, and updates the `last-lrm-refresh` property. */
export function deleteHistory(world: World, target: PacemakerMachine, resource: string): void {
  forgetResource(world, target, resource);
  onHistoryRemoved(world, target, resource);
  setOption(world, target, 'last-lrm-refresh', String(unixSeconds(world)));

  // A monitor's first result would bring the history back and prevent the probe, so the deletion is repeated after it.
  const monitor = target.pacemaker.executor.running.findLast(
    (each) => each.resource === resource && each.intervalMs > 0 && !each.repeated,
  );
  if (monitor) monitor.delaysDeletion = true;
}

/** Deletes a resource's history, or leaves that to the end of the operations that are under way. */
export function requestDeletion(world: World, target: PacemakerMachine, resource: string): void {
  const last = target.pacemaker.executor.running.findLast(
    (each) => each.resource === resource && each.intervalMs === 0,
  );
  if (last) last.delaysDeletion = true;
  else deleteHistory(world, target, resource);
}

/** Asks the DC for a new transition after a resource's history was deleted. */
function onHistoryRemoved(world: World, machine: PacemakerMachine, resource: string): void {
  const dc = partitionDc(world, machine.name);
  const by = `deletion of lrm_resource[@id='${resource}']`;
  if (dc) requestDecision(world, dc, REMOVAL_DECISION, 'Resource state removal', by);
}

/** Removes a resource from the executor and from the node's history in the CIB. */
function forgetResource(world: World, target: PacemakerMachine, resource: string): void {
  cancelRecurring(world, target, resource);
  const { executor, nodeName } = target.pacemaker;
  if (Object.hasOwn(executor.history, resource)) executor.nextCall++;
  delete executor.history[resource];
  eraseFromHistory(world, target.name, nodeName, 'lrm_resource', resource);
}

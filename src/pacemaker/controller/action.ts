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
import { say } from '../journal';
import { executorNamed, hasPacemaker, holderOf, type PacemakerMachine, partitionDc, peerNamed } from '../peers';
import { unixSeconds } from '../time';
import { abortTransition, requestDecision } from './decide';
import { fence } from './fencing-request';
import { findAction } from './graph';
import { setOption } from './options';
import { leaveSoon } from './shutdown';

declare module '../../kernel/events' {
  interface EventMap {
    /** An action of a transition reaches the node that does it. */
    'pacemaker.dispatch': { machine: string; dc: string; transition: number; action: number };
  }
}

/** How an action that has been begun stands: `running` = its result comes later. */
export type ActionOutcome = 'running' | 'done' | 'failed';

/** On the way from the designated controller to a node's executor. */
const DISPATCH_DELAY = 15;
/** A history that has gone is looked at so soon. */
const REMOVAL_DECISION = 20;

/** Answered by the controllers themselves: no agent runs. */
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
  // A remote node's host finds out only after a while that nothing answers.
  if (!target) return holderOf(world, dc.name, action.node ?? '') ? 'running' : 'failed';
  action.firedAt = world.now;
  const locally = target.name === dc.name ? ' locally' : '';
  say(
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

/** A node's executor gets an operation. */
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

/** What an action asks of a node's executor. */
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
  return {
    resource,
    operation: action.operation,
    operationKey: `${resource}_${action.operation}_${intervalMs}`,
    intervalMs,
    timeoutMs: number('CRM_meta_timeout'),
    primitive,
    digests: operationDigests(action.operation, intervalMs, action.attributes, agents.facts(primitive)),
    parameters: { ...action.attributes },
    transitionKey: `${action.id}:${transition.id}:${number('CRM_meta_op_target_rc')}:${dc.pacemaker.controller.uuid}`,
    ...(shutdownLock !== undefined && { shutdownLock }),
  };
}

/** The history of a resource that is no longer configured goes; the designated controller hears that it is done. */
function deleteResource(world: World, machine: PacemakerMachine, action: ActiveAction, transitionKey: string): void {
  const resource = resourceName(action);
  forgetResource(world, machine, resource);
  noteRemoval(world, machine, resource);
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

/** Name under which the executor knows the resource: instances of anonymous clones without their number. */
function resourceName(action: ActiveAction): string {
  return action.primitive?.id ?? '';
}

/** The DC lets a node leave. */
function shutDown(world: World, dc: PacemakerMachine, action: ActiveAction): ActionOutcome {
  const target = action.node === null ? undefined : peerNamed(world, dc.name, action.node);
  if (target) leaveSoon(world, target);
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
      // The recorded failure goes too, or a fatal one would keep a corrected resource from starting.
      if (target) forgetOperation(world, target, resource, `${resource}_last_failure_0`);
      clearFailures(world, dc, node, resource, action.attributes);
      // Once reconnect_interval is over, the recorded loss is all that keeps a connection stopped.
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

/** Somebody releases a resource from the node that was shut down under it. Gives whether it was locked to that node. */
export function clearShutdownLock(world: World, dc: PacemakerMachine, node: string, resource: string): boolean {
  const cib = liveCib(dc);
  if (!cib || !locksOn(cib, node).some(({ attributes }) => attributes.id === resource)) return false;
  eraseFromHistory(world, dc.name, node, 'lrm_resource', resource);
  noteRemoval(world, dc, resource);
  return true;
}

/** Forgets a resource's history because somebody asked for it: the cluster notes when that was last done. */
export function deleteHistory(world: World, target: PacemakerMachine, resource: string): void {
  forgetResource(world, target, resource);
  noteRemoval(world, target, resource);
  setOption(world, target, 'last-lrm-refresh', String(unixSeconds(world)));
}

/** The designated controller sees that a resource's history is gone, whoever deleted it. */
function noteRemoval(world: World, machine: PacemakerMachine, resource: string): void {
  const dc = partitionDc(world, machine.name);
  const by = `deletion of lrm_resource[@id='${resource}']`;
  if (dc) requestDecision(world, dc, REMOVAL_DECISION, 'Resource state removal', by);
}

/** The executor forgets a resource, and so does the status section. */
function forgetResource(world: World, target: PacemakerMachine, resource: string): void {
  cancelRecurring(world, target, resource);
  const { executor, nodeName } = target.pacemaker;
  if (Object.hasOwn(executor.history, resource)) executor.nextCall++;
  delete executor.history[resource];
  eraseFromHistory(world, target.name, nodeName, 'lrm_resource', resource);
}

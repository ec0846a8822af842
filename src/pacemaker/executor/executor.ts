import { cancelEvent, schedule } from '../../kernel/events';
import { peek, plain } from '../../kernel/plain';
import { entryOf, setEntry } from '../../kernel/records';
import type { ExecutorState, RecurringOperation, ResourceHistory, RunningOperation } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { sendAlert } from '../alerts/send';
import { opStatusText, rcText } from '../exit-status';
import { logInfo, logMessage } from '../journal';
import { hasPacemaker, hostOf, type PacemakerMachine } from '../peers';
import { releaseOf } from '../release/profile';
import type { Release } from '../release/types';
import { readableDuration } from '../time';
import { type AgentCall, type AgentFinder, type AgentResult, OCF } from './agent';
import { addAgentProcess, interruption, removeAgentProcess } from './agent-process';
import { type OperationOutcome, recordInHistory, STATUS, targetRcOf } from './history';
import { operationKey, readyEvent } from './operation-event';
import { recordPending, sendReport, writeEntries } from './report';
import { cancelDelayed, delayStart, takeDelayed } from './start-delay';
import { beginRun, noteSteady } from './steady';

declare module '../../kernel/events' {
  interface EventMap {
    /** A running operation's agent has finished or timed out. */
    'pacemaker.operation': { machine: string; callId: number; timeout: boolean };
    /** A recurring operation is due. */
    'pacemaker.recurring': { machine: string; key: string };
  }
}

/** Registering a new resource uses up three call ids: a lookup, the registration and a second lookup. */
const REGISTRATION_CALLS = 3;

export type OperationOrder = Omit<RunningOperation, 'callId' | 'queuedAt' | 'startedAt' | 'scratch'>;

/** Queues an operation on this node. Operations on the same resource run one at a time. */
export function enqueue(world: World, machine: PacemakerMachine, order: OperationOrder, find: AgentFinder): void {
  const { executor } = machine.pacemaker;
  if (!Object.hasOwn(executor.history, order.resource)) executor.nextCall += REGISTRATION_CALLS;
  // An operation that changes a resource's state first cancels its recurring operations.
  if (order.intervalMs === 0 && order.operation !== 'monitor' && order.operation !== 'notify')
    cancelRecurring(world, machine, order.resource);
  abandonRepeats(world, machine, order.resource, find);
  const callId = executor.nextCall++;
  const { parameters: active } = peek(executor.history, order.resource) ?? historyOf(machine, order);
  const parameters = order.operation === 'stop' && active ? stopParameters(order.parameters, active) : order.parameters;
  // Keep `callId` before the spread. Otherwise each object gets its own hidden class, which makes searching the queue
  // slow.
  const operation = { callId, ...order, parameters, queuedAt: world.now, startedAt: null, scratch: {} };
  const isDelayed = delayStart(world, machine, operation);
  recordPending(world, machine, operation);
  if (!isDelayed) queue(world, machine, operation, find);
}

/** Queues an operation whose start-delay has elapsed. */
export function endDelay(world: World, payload: { machine: string; callId: number }, find: AgentFinder): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine)) return;
  const operation = takeDelayed(machine, payload.callId);
  if (operation) queue(world, machine, { ...operation, queuedAt: world.now, scratch: {} }, find);
}

function queue(world: World, machine: PacemakerMachine, made: RunningOperation, find: AgentFinder): void {
  const { executor } = machine.pacemaker;
  const before = plain(executor.running).filter((each) => each.resource === made.resource);
  executor.running.push(made);
  const operation = executor.running.at(-1) as RunningOperation;
  if (before.some((each) => each.startedAt !== null)) return;
  startOperation(world, machine, (before[0] && findRunning(executor, before[0].callId)) ?? operation, find);
}

/** The parameters for a stop: those that the resource was started with, plus the stop's own meta attributes. */
function stopParameters(own: Readonly<Record<string, string>>, active: Readonly<Record<string, string>>) {
  const meta = Object.entries(own).filter(([name]) => name.startsWith('CRM_meta_') || name === 'crm_feature_set');
  return { ...active, ...Object.fromEntries(meta) };
}

/**
 * Remembers the parameters of a resource that was started, reloaded or found active, and forgets them after a
 * successful stop.
 */
function updateActiveParameters(
  history: ResourceHistory,
  operation: RunningOperation,
  outcome: OperationOutcome,
): void {
  if (operation.intervalMs > 0 || outcome.status !== STATUS.done) return;
  const active = outcome.rc === 0 || outcome.rc === 8;
  if (operation.operation === 'stop') {
    if (outcome.rc === 0) delete history.parameters;
  } else if (active && ['start', 'monitor', 'reload', 'reload-agent', 'migrate_from'].includes(operation.operation)) {
    const own = Object.entries(operation.parameters).filter(([name]) => !name.startsWith('CRM_meta_'));
    history.parameters = Object.fromEntries(own);
  }
}

function historyOf(
  machine: PacemakerMachine,
  order: { resource: string; primitive: { class: string; provider: string | null; type: string } },
): ResourceHistory {
  const { history } = machine.pacemaker.executor;
  if (!Object.hasOwn(history, order.resource))
    setEntry(history, order.resource, { ...order.primitive, operations: {} });
  return entryOf(history, order.resource) as ResourceHistory;
}

/** Finds a running or queued operation. The search uses the plain array, because drafting a long queue is slow. */
function findRunning(executor: ExecutorState, callId: number): RunningOperation | undefined {
  return executor.running[plain(executor.running).findIndex((each) => each.callId === callId)];
}

function dropRunning(executor: ExecutorState, callId: number): void {
  const at = plain(executor.running).findIndex((each) => each.callId === callId);
  if (at >= 0) executor.running.splice(at, 1);
}

/** Starts the agent of a queued operation. */
function startOperation(world: World, machine: PacemakerMachine, next: RunningOperation, find: AgentFinder): void {
  next.startedAt = world.now;
  const name = next.operation === 'monitor' && next.intervalMs === 0 ? 'probe' : next.operation;
  logMessage(
    world,
    machine,
    'controld',
    'notice',
    `Requesting local execution of ${name} operation for ${next.resource} on ${machine.pacemaker.nodeName}`,
    `transition_key=${next.transitionKey} op_key=${next.operationKey}`,
  );
  if (next.operation !== 'monitor')
    logInfo(
      world,
      machine,
      'execd',
      `executing - rsc:${next.resource} action:${next.operation} call_id:${next.callId}`,
    );
  const agent = find(machine, next.primitive);
  const needs = agent ? agent.begin(callFor(world, machine, next)) : 0;
  if (needs !== 'asynchronous') addAgentProcess(world, machine, next, needs);
  awaitAgent(world, machine, next, needs);
}

/** Schedules the completion of a started operation, or its timeout if that comes first. */
function awaitAgent(
  world: World,
  machine: PacemakerMachine,
  operation: RunningOperation,
  needs: number | 'asynchronous',
): void {
  const { timeoutMs, callId } = operation;
  const takes = needs === 'asynchronous' ? needs : needs + (machine.diskDelayMs ?? 0);
  if (needs !== 'asynchronous' && machine.diskDelayMs) operation.usualMs = needs;

  const timeout = timeoutMs > 0 && (takes === 'asynchronous' || takes > timeoutMs);
  if (takes === 'asynchronous' && !timeout) return;
  const wait = takes === 'asynchronous' || timeout ? timeoutMs : takes;
  const options = { key: operationKey(machine.name, callId), machine: machine.name };
  schedule(world, wait, 'pacemaker.operation', { machine: machine.name, callId, timeout }, options);
}

/** Signals that an asynchronous agent has finished, so that the executor collects its result. */
export function operationReady(world: World, machine: string, callId: number): void {
  const { type, payload, key } = readyEvent(machine, callId);
  schedule(world, 0, type, payload, { key, machine });
}

function callFor(world: World, machine: PacemakerMachine, operation: RunningOperation): AgentCall {
  const { resource, primitive, operation: action, intervalMs, callId, parameters } = plain(operation);
  return {
    world,
    machine,
    resource: { id: resource, ...primitive },
    action,
    intervalMs,
    callId,
    parameters,
    scratch: operation.scratch,
  };
}

/** Collects and reports the result of a running operation, then starts the resource's next queued operation. */
export function finishOperation(
  world: World,
  payload: { machine: string; callId: number; timeout: boolean },
  find: AgentFinder,
  deleteHistory: (world: World, machine: PacemakerMachine, resource: string) => void,
): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine)) return;
  const { executor } = machine.pacemaker;
  const operation = findRunning(executor, payload.callId);
  if (!operation || operation.startedAt === null) return;
  const result = payload.timeout
    ? abortTimedOut(world, machine, operation, find)
    : (interruption(machine, operation) ?? collectResult(world, machine, operation, find));
  if (typeof result === 'object' && 'again' in result) {
    delete operation.usualMs;
    const left = operation.timeoutMs > 0 ? operation.startedAt + operation.timeoutMs - world.now : result.again;
    const timeout = left < result.again;
    const wait = Math.max(0, Math.min(left, result.again));
    const again = { machine: machine.name, callId: operation.callId, timeout };
    const options = { key: operationKey(machine.name, operation.callId), machine: machine.name };
    schedule(world, wait, 'pacemaker.operation', again, options);
    return;
  }
  const outcome = outcomeOf(world, operation, result);
  const { callId, resource } = operation;
  const waiting = plain(executor.running).find((each) => each.resource === resource && each.callId !== callId);
  removeAgentProcess(world, machine, operation);
  dropRunning(executor, callId);
  if (operation.repeated) finishRepeat(world, machine, operation, outcome);
  else reportResult(world, machine, operation, outcome);
  if (operation.delaysDeletion) deleteHistory(world, machine, resource);
  const next = waiting && findRunning(executor, waiting.callId);
  if (next && next.startedAt === null) startOperation(world, machine, next, find);
}

/** Kills an agent that timed out. Any exit reason that it had already written is kept. */
function abortTimedOut(
  world: World,
  machine: PacemakerMachine,
  operation: RunningOperation,
  find: AgentFinder,
): AgentResult {
  const exitReason = find(machine, operation.primitive)?.abandon?.(callFor(world, machine, operation));
  if (operation.primitive.class === 'systemd' && ['start', 'stop'].includes(operation.operation)) {
    const times = `elapsed=${operation.timeoutMs}ms, remaining=0ms`;
    logMessage(
      world,
      machine,
      'execd',
      'notice',
      `Giving up on ${operation.resource} ${operation.operation} (rc=193): timeout (${times})`,
    );
    const reason = 'Investigate reason for timeout, and adjust configured operation timeout if necessary';
    return { rc: 1, status: STATUS.timeout, reason, output: '' };
  }
  const kind = operation.primitive.class === 'ocf' ? 'Resource agent' : 'Process';
  const child = `${kind} ${operation.operationKey}[${operation.agentPid ?? operation.scratch.pid ?? machine.nextPid}]`;
  logInfo(world, machine, 'execd', `${child} timed out after ${readableDuration(operation.timeoutMs)}`);
  const reason = exitReason ?? `${kind} did not complete within ${readableDuration(operation.timeoutMs)}`;
  return { rc: 1, status: STATUS.timeout, reason, output: exitReason === undefined ? '' : exitReasonLine(exitReason) };
}

/** The result of an action whose agent is not on the machine. */
export function missingAgent(type: string): AgentResult {
  return { rc: 5, status: STATUS.notInstalled, reason: `${type}: No such file or directory`, output: '' };
}

/** The line that `ocf_exit_reason` writes to stderr. */
function exitReasonLine(reason: string): string {
  return reason === '' ? '' : `ocf-exit-reason:${reason}\n`;
}

function collectResult(
  world: World,
  machine: PacemakerMachine,
  operation: RunningOperation,
  find: AgentFinder,
): AgentResult | { again: number } | 'missing' {
  const agent = find(machine, peek(operation, 'primitive'));
  return agent ? agent.finish(callFor(world, machine, operation)) : 'missing';
}

function outcomeOf(world: World, operation: RunningOperation, result: AgentResult | 'missing'): OperationOutcome {
  const startedAt = operation.startedAt ?? world.now;
  const times = {
    changedAt: Math.floor((world.epoch + startedAt) / 1000),
    execMs: world.now - startedAt,
    queueMs: startedAt - operation.queuedAt,
  };
  const known = result === 'missing' ? missingAgent(operation.primitive.type) : result;
  const { rc, status = STATUS.done, reason = '', output = exitReasonLine(reason) } = known;
  return { rc, status, reason, output, ...times };
}

/** Sends a resource alert for a result, except for a probe that returned the expected status. */
function sendResourceAlert(
  world: World,
  machine: PacemakerMachine,
  operation: RunningOperation,
  outcome: OperationOutcome,
): void {
  const { intervalMs, resource } = operation;
  const target = targetRcOf(operation.transitionKey);
  if (operation.operation === 'monitor' && intervalMs === 0 && outcome.rc === target) return;
  const release = releaseOf(world);
  sendAlert(world, hostOf(world, machine), 'resource', {
    node: machine.pacemaker.nodeName,
    rsc: resource,
    task: operation.operation,
    interval: intervalMs,
    target_rc: target,
    status: outcome.status,
    rc: outcome.rc,
    desc: outcome.status === STATUS.timeout ? timedOutText(release) : rcText(outcome.rc, release),
    exec_time: outcome.execMs,
  });
}

const timedOutText = (release: Release) => opStatusText(String(STATUS.timeout), release);

/** Logs an operation's result and sends its alert. The stderr of a failed agent is logged too. */
function logResult(
  world: World,
  machine: PacemakerMachine,
  operation: RunningOperation,
  outcome: OperationOutcome,
): void {
  const { nodeName } = machine.pacemaker;
  const name = operation.operation === 'monitor' && operation.intervalMs === 0 ? 'probe' : operation.operation;
  const late = outcome.status === STATUS.timeout;
  const release = releaseOf(world);
  // A remote connection has no agent, so its failure is logged without an exit status.
  const isBroken = outcome.status === STATUS.error && operation.primitive.type === 'remote';
  const obstacle = outcome.status === STATUS.notInstalled ? 'Not installed' : isBroken ? 'Error' : null;
  const text = late
    ? `${timedOutText(release)} after ${readableDuration(operation.timeoutMs)} (${outcome.reason})`
    : `${obstacle ?? rcText(outcome.rc, release)}${outcome.reason === '' ? '' : ` (${outcome.reason})`}`;
  if (operation.operation !== 'monitor') {
    const took = `execution time ${readableDuration(world.now - (operation.startedAt ?? world.now))}`;
    const call = `${operation.resource} ${name} (call ${operation.callId})`;
    const end = late
      ? `could not be executed: ${timedOutText(release)} (${outcome.reason})`
      : `exited with status ${outcome.rc}`;
    logInfo(world, machine, 'execd', `${call} ${end} (${took})`);
  }
  const message = `Result of ${name} operation for ${operation.resource} on ${nodeName}: ${text}`;
  const details = `call=${operation.callId} key=${operation.operationKey}${late ? '' : ` rc=${outcome.rc}`}`;
  logMessage(world, machine, 'controld', late || obstacle ? 'error' : 'notice', message, details);
  sendResourceAlert(world, machine, operation, outcome);
  if (outcome.rc === 0 || outcome.output === '') return;
  const output = outcome.output.replaceAll('\n', '\\n');
  logMessage(world, machine, 'controld', 'notice', `${operation.operationKey}@${nodeName} output [ ${output} ]`);
}

/** Logs an operation's result, records it in the local history and the CIB, and reports it to the DC. */
function reportResult(
  world: World,
  machine: PacemakerMachine,
  operation: RunningOperation,
  outcome: OperationOutcome,
): void {
  const { nodeName } = machine.pacemaker;
  logResult(world, machine, operation, outcome);
  // Pacemaker logs a failed notification and otherwise ignores it, even if it timed out.
  if (operation.operation === 'notify' && outcome.rc !== OCF.ok) {
    sendReport(world, machine, operation, { rc: OCF.ok, status: STATUS.done, reason: '' });
    return;
  }
  const history = historyOf(machine, operation);
  updateActiveParameters(history, operation, outcome);
  const entries = recordInHistory(world, history, operation, nodeName, outcome).map((entry) => ({
    ...entry,
    attributes: { ...entry.attributes },
  }));
  if (operation.operation === 'stop' && outcome.rc === 0 && outcome.status === STATUS.done)
    machine.pacemaker.executor.recurring = withoutResource(machine.pacemaker.executor.recurring, operation.resource);
  writeEntries(world, machine, operation.resource, history, entries, operation.shutdownLock);
  if (operation.intervalMs > 0) registerRecurring(world, machine, operation, outcome);
  sendReport(world, machine, operation, outcome);
}

function withoutResource<T extends { resource: string }>(
  table: Record<string, T>,
  resource: string,
): Record<string, T> {
  return Object.fromEntries(Object.entries(plain(table)).filter(([, each]) => each.resource !== resource));
}

function recurringKey(machine: string, key: string): string {
  return `pacemaker.recurring:${machine}:${key}`;
}

/** Registers a recurring operation after its first result. Later results are reported only if they differ. */
function registerRecurring(
  world: World,
  machine: PacemakerMachine,
  operation: RunningOperation,
  outcome: OperationOutcome,
): void {
  setEntry(machine.pacemaker.executor.recurring, operation.operationKey, {
    resource: operation.resource,
    operation: operation.operation,
    intervalMs: operation.intervalMs,
    timeoutMs: operation.timeoutMs,
    callId: operation.callId,
    parameters: { ...operation.parameters },
    transitionKey: operation.transitionKey,
    lastRc: outcome.rc,
    lastStatus: outcome.status,
    digests: { ...operation.digests },
    primitive: { ...operation.primitive },
  });
  scheduleRecurring(world, machine, operation.operationKey, operation.intervalMs);
}

/** Takes up a recurring operation whose first result is already in the history. */
export function resumeRecurring(
  world: World,
  machine: PacemakerMachine,
  key: string,
  operation: RecurringOperation,
): void {
  setEntry(machine.pacemaker.executor.recurring, key, operation);
  scheduleRecurring(world, machine, key, operation.intervalMs);
}

function scheduleRecurring(world: World, machine: PacemakerMachine, key: string, delay: number): void {
  const options = { key: recurringKey(machine.name, key), machine: machine.name };
  schedule(world, delay, 'pacemaker.recurring', { machine: machine.name, key }, options);
}

/** Runs a resource's recurring operations immediately instead of waiting for their interval. */
export function repeatNow(world: World, machine: PacemakerMachine, resource: string): void {
  for (const [key, operation] of Object.entries(plain(machine.pacemaker.executor.recurring)))
    if (operation.resource === resource) scheduleRecurring(world, machine, key, 0);
}

/** Cancels all recurring operations of a resource, or only the one with the given key. */
export function cancelRecurring(world: World, machine: PacemakerMachine, resource: string, only?: string): void {
  cancelDelayed(world, machine, resource, only);
  const { recurring } = machine.pacemaker.executor;
  for (const [key, operation] of Object.entries(plain(recurring))) {
    if (operation.resource !== resource || (only !== undefined && key !== only)) continue;
    cancelEvent(world, recurringKey(machine.name, key));
    delete recurring[key];
    machine.pacemaker.executor.nextCall++;
  }
}

/** A recurring operation that takes at most this many ms is completed within a single event. */
const INLINE_RUN_MS_MAX = 500;

/** Runs a recurring operation that is due. */
export function repeatOperation(world: World, payload: { machine: string; key: string }, find: AgentFinder): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine)) return;
  const { executor } = machine.pacemaker;
  const recurring = plain(peek(peek(executor, 'recurring'), payload.key));
  if (!recurring) return;
  scheduleRecurring(world, machine, payload.key, recurring.intervalMs);
  if (plain(executor.running).some((operation) => operation.resource === recurring.resource)) return;
  const operation: RunningOperation = {
    callId: recurring.callId,
    resource: recurring.resource,
    operation: recurring.operation,
    operationKey: payload.key,
    intervalMs: recurring.intervalMs,
    timeoutMs: recurring.timeoutMs,
    primitive: recurring.primitive,
    parameters: recurring.parameters,
    transitionKey: recurring.transitionKey,
    queuedAt: world.now,
    startedAt: world.now,
    digests: recurring.digests,
    scratch: { firstPid: String(machine.nextPid) },
    repeated: true,
  };
  const agent = find(machine, recurring.primitive);
  if (!agent?.isVolatile?.(machine, recurring.primitive, recurring.parameters))
    beginRun(world, recurringKey(machine.name, payload.key));
  const needs = agent?.begin(callFor(world, machine, operation)) ?? 0;
  const result =
    needs === 'asynchronous' || needs > INLINE_RUN_MS_MAX ? null : collectResult(world, machine, operation, find);
  if (result !== null && (typeof result === 'string' || 'rc' in result)) {
    finishRepeat(world, machine, operation, { ...outcomeOf(world, operation, result), execMs: Number(needs) });
    // The next interval starts after the agent's execution time.
    if (entryOf(executor.recurring, payload.key))
      scheduleRecurring(world, machine, payload.key, recurring.intervalMs + Number(needs));
    return;
  }
  // Copies, because what a transaction assigns may be changed in place.
  operation.primitive = { ...operation.primitive };
  operation.parameters = { ...operation.parameters };
  operation.digests = { ...operation.digests };
  executor.running.push(operation);
  awaitAgent(world, machine, operation, result === null ? needs : result.again);
}

/**
 * Handles the result of a repeated operation and restarts its interval. The result is ignored if the operation was
 * canceled meanwhile.
 */
function finishRepeat(
  world: World,
  machine: PacemakerMachine,
  operation: RunningOperation,
  outcome: OperationOutcome,
): void {
  const recurring = entryOf(machine.pacemaker.executor.recurring, operation.operationKey);
  if (!recurring) return;
  scheduleRecurring(world, machine, operation.operationKey, operation.intervalMs);
  // An unchanged result is not reported, even if it is a failure.
  if (outcome.rc === recurring.lastRc && outcome.status === (recurring.lastStatus ?? STATUS.done)) {
    const isGood = outcome.rc === OCF.ok || outcome.rc === OCF.promoted;
    if (isGood && outcome.execMs <= INLINE_RUN_MS_MAX)
      noteSteady(world, machine, recurringKey(machine.name, operation.operationKey), operation, outcome.execMs);
    return;
  }
  recurring.lastRc = outcome.rc;
  recurring.lastStatus = outcome.status;
  logResult(world, machine, operation, outcome);
  const history = historyOf(machine, operation);
  // The executor records no execution or queue time for repeated operations.
  const entries = recordInHistory(world, history, operation, machine.pacemaker.nodeName, {
    ...outcome,
    execMs: 0,
    queueMs: 0,
  });
  writeEntries(
    world,
    machine,
    operation.resource,
    history,
    entries.map((entry) => ({ ...entry, attributes: { ...entry.attributes } })),
  );
  sendReport(world, machine, operation, outcome);
}

/**
 * Aborts running repetitions of a resource's canceled recurring operations, so that a new operation need not wait for
 * them.
 */
function abandonRepeats(world: World, machine: PacemakerMachine, resource: string, find: AgentFinder): void {
  const { executor } = machine.pacemaker;
  for (const { callId } of plain(executor.running).filter((each) => each.resource === resource && each.repeated)) {
    const operation = findRunning(executor, callId);
    if (!operation || entryOf(executor.recurring, operation.operationKey)) continue;
    cancelEvent(world, operationKey(machine.name, operation.callId));
    find(machine, operation.primitive)?.abandon?.(callFor(world, machine, operation));
    dropRunning(executor, callId);
  }
}

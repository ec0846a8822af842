/** Runs fence agents on a node, with their delays, timeouts and retries. */

import { cancelEvent, schedule } from '../../kernel/events';
import { invariant } from '../../kernel/invariant';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { AgentRun, FenceDevice, RunTask } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { AgentBehaviour, AgentCall, AgentResult, Agents } from '../executor/agent';
import { logMessage } from '../journal';
import { hasPacemaker, type PacemakerMachine } from '../peers';
import { hostArgumentIn, plugOf } from './hosts';
import { actionAttempts, actionTimeout, agentAction, parallelRuns, RETRY_PAUSE, retryWindow } from './limits';
import { fencerOf } from './registry';

declare module '../../kernel/events' {
  interface EventMap {
    /** A fence agent run's delay or retry pause has elapsed. */
    'fencer.begin': { machine: string; run: number };
    /** A fence agent has finished or timed out. */
    'fencer.agent': { machine: string; run: number; timeout?: boolean };
  }
}

/** The result of a fence agent run. */
export interface RunResult {
  readonly ok: boolean;
  readonly timedOut: boolean;
  readonly rc: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Called with a run's final result, after any retries. */
export type RunEnd = (
  world: World,
  machine: PacemakerMachine,
  run: AgentRun,
  result: RunResult,
  agents: Agents,
) => void;

interface RunOrder {
  readonly device: string;
  /** The action's standard name, before pcmk_ACTION_action is applied. */
  readonly action: string;
  readonly target: string | null;
  readonly timeoutMs: Millis;
  readonly delayMs?: Millis;
  readonly task: RunTask;
}

/** Queues a fence agent run. It starts when its delay has elapsed and its device is free. */
export function addRun(world: World, machine: PacemakerMachine, order: RunOrder, agents: Agents): void {
  const fencer = fencerOf(machine);
  const device = entryOf(fencer.devices, order.device);
  invariant(device !== undefined, 'an agent runs only for a registered device');
  const number = ++fencer.lastRun;
  const delay = order.delayMs ?? 0;
  const agent = agents.fence(machine, device.agent);
  const known = agent?.actions;
  const isUnknown = agent?.isScript && (device.parameters.pcmk_host_argument ?? device.hostArgument) === undefined;
  fencer.runs.push({
    number,
    device: order.device,
    agent: device.agent,
    action: agentAction(device, order.action, known),
    timeoutMs: actionTimeout(device, order.action) ?? order.timeoutMs,
    attempts: actionAttempts(device, order.action),
    begun: 0,
    startedAt: null,
    dueAt: world.now + delay,
    parameters: agentParameters(device, order.target),
    scratch: {},
    task: order.task,
    ...(isUnknown && order.target !== null && { describing: true }),
  });
  beginLater(world, machine, number, delay);
}

function beginLater(world: World, machine: PacemakerMachine, run: number, delay: Millis): void {
  const options = { machine: machine.name, key: `fencer.begin:${machine.name}:${run}` };
  schedule(world, delay, 'fencer.begin', { machine: machine.name, run }, options);
}

/** The parameters passed to a fence agent: the device's options, plus the target's name and plug. */
export function agentParameters(device: FenceDevice, target: string | null): Record<string, string> {
  if (target === null) return { ...device.parameters };
  // `port` is the older name of `plug`. A second value under the other name would replace the configured one.
  const argument =
    device.parameters.pcmk_host_argument ??
    ['port', 'plug'].find((name) => entryOf(device.parameters, name) !== undefined) ??
    device.hostArgument ??
    'plug';
  const fixed = entryOf(device.parameters, argument);
  const plug = fixed === undefined || fixed === 'dynamic' ? plugOf(device, target) : fixed;
  return { ...device.parameters, nodename: target, ...(argument === 'none' ? {} : { [argument]: plug }) };
}

/** The key shared by a run's completion and timeout events, so that only one of them is pending. */
const agentKey = (machine: PacemakerMachine, run: AgentRun): string => `fencer.agent:${machine.name}:${run.number}`;

function findRun(machine: PacemakerMachine, number: number): AgentRun | undefined {
  const runs = machine.pacemaker.fencer?.runs;
  return runs?.[plain(runs).findIndex((run) => run.number === number)];
}

/** The agent type of a run. It is stored in the run, because a started run continues after its device is removed. */
function agentOf({ pacemaker }: PacemakerMachine, run: AgentRun): string {
  return run.agent ?? entryOf(pacemaker.fencer?.devices, run.device)?.agent ?? '';
}

function callOf(world: World, machine: PacemakerMachine, run: AgentRun): AgentCall {
  const type = agentOf(machine, run);
  return {
    world,
    machine,
    resource: { id: run.device, class: 'stonith', provider: null, type },
    action: run.describing ? 'metadata' : run.action,
    intervalMs: 0,
    callId: run.number,
    parameters: run.describing ? {} : run.parameters,
    scratch: run.scratch,
    ready: { type: 'fencer.agent', payload: { machine: machine.name, run: run.number }, key: agentKey(machine, run) },
  };
}

/** Starts or retries a fence agent run, unless its device has reached pcmk_action_limit. */
export function beginRun(world: World, payload: { machine: string; run: number }, agents: Agents, end: RunEnd): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine)) return;
  const run = findRun(machine, payload.run);
  const device = entryOf(machine.pacemaker.fencer?.devices, run?.device ?? '');
  if (!run) return;
  const busy = plain(fencerOf(machine).runs).filter(
    (other) => other.device === run.device && other.startedAt !== null && other.number !== run.number,
  );
  const limit = device ? parallelRuns(device) : 0;
  // A run that has to wait is reconsidered when another run of the device ends.
  if (run.startedAt === null && limit > 0 && busy.length >= limit) return;
  run.startedAt ??= world.now;
  run.begun++;
  run.scratch = {};
  const agent = agents.fence(machine, agentOf(machine, run));
  if (!agent) {
    const missing = { ok: false, timedOut: false, rc: 1, stdout: '', stderr: '' };
    endRun(world, machine, run, missing, agents, end);
    return;
  }
  awaitAgent(world, machine, run, agent.begin(callOf(world, machine, run)));
}

/** Schedules the completion of a fence agent run, or its timeout if that comes first. */
function awaitAgent(world: World, machine: PacemakerMachine, run: AgentRun, needs: Millis | 'asynchronous'): void {
  const left = Math.max(0, (run.startedAt ?? world.now) + run.timeoutMs - world.now);
  const options = { machine: machine.name, key: agentKey(machine, run) };
  const late = needs === 'asynchronous' || needs > left;
  const payload = { machine: machine.name, run: run.number, ...(late ? { timeout: true } : {}) };
  schedule(world, late ? left : needs, 'fencer.agent', payload, options);
}

/** Handles a fence agent's completion or timeout by retrying the run or reporting its result. */
export function onAgentEnded(
  world: World,
  payload: { machine: string; run: number; timeout?: boolean },
  agents: Agents,
  end: RunEnd,
): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine)) return;
  const run = findRun(machine, payload.run);
  if (!run || run.startedAt === null) return;
  const agent = agents.fence(machine, agentOf(machine, run));
  const answer = collectResult(world, machine, run, agent, payload.timeout === true);
  // The agent may have powered off the machine that it runs on.
  if (!hasPacemaker(world.machines[payload.machine])) return;
  if ('again' in answer) {
    awaitAgent(world, machine, run, answer.again);
    return;
  }
  cancelEvent(world, agentKey(machine, run));
  const { rc, stdout = '', output = '' } = answer;
  if (run.describing && !payload.timeout) {
    learnHostArgument(machine, run, stdout);
    beginRun(world, payload, agents, end);
    return;
  }
  const result = { ok: rc === 0, timedOut: payload.timeout === true, rc, stdout, stderr: output };
  if (!result.ok) logStderr(world, machine, run, output);
  const isFinal = result.ok || run.begun >= run.attempts || world.now >= run.startedAt + retryWindow(run.timeoutMs);
  if (isFinal) endRun(world, machine, run, result, agents, end);
  else beginLater(world, machine, run.number, RETRY_PAUSE);
}

/** Stores the host argument found in the agent's metadata. The metadata call does not count as an attempt. */
function learnHostArgument(machine: PacemakerMachine, run: AgentRun, metadata: string): void {
  const device = entryOf(fencerOf(machine).devices, run.device);
  delete run.describing;
  run.begun--;
  if (!device) return;
  device.hostArgument = hostArgumentIn(metadata) ?? 'plug';
  run.parameters = agentParameters(device, run.parameters.nodename ?? null);
}

function collectResult(
  world: World,
  machine: PacemakerMachine,
  run: AgentRun,
  agent: AgentBehaviour | undefined,
  late: boolean,
): AgentResult | { again: Millis } {
  const call = callOf(world, machine, run);
  if (!late) return agent?.finish(call) ?? { rc: 1 };
  agent?.abandon?.(call);
  return { rc: 1 };
}

/** Logs each line of a fence agent's stderr. */
function logStderr(world: World, machine: PacemakerMachine, run: AgentRun, output: string): void {
  const type = agentOf(machine, run);
  const who = `${type}[${run.scratch.pid ?? '0'}]`;
  if (output === '') return;
  for (const line of output.replace(/\n$/, '').split('\n'))
    logMessage(world, machine, 'fenced', 'warning', `${who} stderr: [ ${line} ]`);
}

function endRun(
  world: World,
  machine: PacemakerMachine,
  run: AgentRun,
  result: RunResult,
  agents: Agents,
  end: RunEnd,
): void {
  const ended = plain(run);
  invariant(!(result.ok && result.timedOut), 'an agent that timed out has not succeeded');
  const fencer = fencerOf(machine);
  dropRun(world, machine, ended.number);
  // Start the runs that were waiting for this device.
  for (const waiting of plain(fencer.runs))
    if (waiting.device === ended.device && waiting.startedAt === null && waiting.dueAt <= world.now)
      beginLater(world, machine, waiting.number, 0);
  end(world, machine, ended, result, agents);
}

function dropRun(world: World, machine: PacemakerMachine, number: number): void {
  const fencer = fencerOf(machine);
  fencer.runs = fencer.runs.filter((run) => run.number !== number);
  cancelEvent(world, `fencer.begin:${machine.name}:${number}`);
}

/** Cancels and returns the runs of a removed device that have not started. */
export function purgeRuns(world: World, machine: PacemakerMachine, device: string): AgentRun[] {
  const runs = plain(machine.pacemaker.fencer?.runs ?? []);
  const purged = runs.filter((run) => run.device === device && run.startedAt === null);
  for (const run of purged) dropRun(world, machine, run.number);
  return purged;
}

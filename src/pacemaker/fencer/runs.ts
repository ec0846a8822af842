/** Runs of fence agents on a node: their delays, timeouts and repetitions. */

import { cancelEvent, schedule } from '../../kernel/events';
import { invariant } from '../../kernel/invariant';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { AgentRun, FenceDevice, RunTask } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { AgentBehaviour, AgentCall, AgentResult, Agents } from '../executor/agent';
import { say } from '../journal';
import { hasPacemaker, type PacemakerMachine } from '../peers';
import { hostArgumentIn, plugOf } from './hosts';
import { actionAttempts, actionTimeout, agentAction, hasTimeToRetry, parallelRuns, RETRY_PAUSE } from './limits';
import { fencerOf } from './registry';

declare module '../../kernel/events' {
  interface EventMap {
    /** A run's delay is over, or the pause before it is repeated. */
    'fencer.begin': { machine: string; run: number };
    /** A run's agent is through, or its time is. */
    'fencer.agent': { machine: string; run: number; timeout?: boolean };
  }
}

/** How a run has ended. */
export interface RunResult {
  readonly ok: boolean;
  readonly timedOut: boolean;
  readonly rc: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Told when a run has ended, for good. */
export type RunEnd = (
  world: World,
  machine: PacemakerMachine,
  run: AgentRun,
  result: RunResult,
  agents: Agents,
) => void;

interface RunOrder {
  readonly device: string;
  /** The cluster's word for the action. */
  readonly action: string;
  readonly target: string | null;
  readonly timeoutMs: Millis;
  readonly delayMs?: Millis;
  readonly task: RunTask;
}

/** Takes a run into the list; it begins when its delay is over and its device is free. */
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

/** What the agent is told beside its action: the device's own options, and whom it is about. */
function agentParameters(device: FenceDevice, target: string | null): Record<string, string> {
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

/** The event that ends a run: its agent's, or that of its timeout, whichever comes first. */
const agentKey = (machine: PacemakerMachine, run: AgentRun): string => `fencer.agent:${machine.name}:${run.number}`;

function findRun(machine: PacemakerMachine, number: number): AgentRun | undefined {
  const runs = machine.pacemaker.fencer?.runs;
  return runs?.[plain(runs).findIndex((run) => run.number === number)];
}

/** A run that has begun goes on, with its retries, when its device is removed. */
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

/** A run's turn may have come. */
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
  // It is looked at again when one of them has ended.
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

/** Sees to it that a run is looked at when its agent is through, or when its time is up. */
function awaitAgent(world: World, machine: PacemakerMachine, run: AgentRun, needs: Millis | 'asynchronous'): void {
  const left = Math.max(0, (run.startedAt ?? world.now) + run.timeoutMs - world.now);
  const options = { machine: machine.name, key: agentKey(machine, run) };
  const late = needs === 'asynchronous' || needs > left;
  const payload = { machine: machine.name, run: run.number, ...(late ? { timeout: true } : {}) };
  schedule(world, late ? left : needs, 'fencer.agent', payload, options);
}

/** A run's agent is through, or out of time: it is repeated, or has ended. */
export function hearAgent(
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
  const answer = ask(world, machine, run, agent, payload.timeout === true);
  // It may have shot this very machine.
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
  if (!result.ok) complain(world, machine, run, output);
  const spent = world.now - run.startedAt;
  if (!result.ok && !result.timedOut && run.begun < run.attempts && hasTimeToRetry(spent, run.timeoutMs)) {
    beginLater(world, machine, run.number, RETRY_PAUSE);
    return;
  }
  endRun(world, machine, run, result, agents, end);
}

/** The agent has described itself. That was none of the run's attempts. */
function learnHostArgument(machine: PacemakerMachine, run: AgentRun, metadata: string): void {
  const device = entryOf(fencerOf(machine).devices, run.device);
  delete run.describing;
  run.begun--;
  if (!device) return;
  device.hostArgument = hostArgumentIn(metadata) ?? 'plug';
  run.parameters = agentParameters(device, run.parameters.nodename ?? null);
}

function ask(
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

/** What an agent wrote to its error stream goes into the journal, line by line. */
function complain(world: World, machine: PacemakerMachine, run: AgentRun, output: string): void {
  const type = agentOf(machine, run);
  const who = `${type}[${run.scratch.pid ?? '0'}]`;
  if (output === '') return;
  for (const line of output.replace(/\n$/, '').split('\n'))
    say(world, machine, 'fenced', 'warning', `${who} stderr: [ ${line} ]`);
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
  const device = entryOf(fencer.devices, ended.device);
  if (result.ok && device && ['list', 'monitor', 'status'].includes(ended.action)) device.verified = true;
  dropRun(world, machine, ended.number);
  // Whoever waited for the device may begin.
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

/** Ends the runs of a device that has gone, as far as they haven't begun. Gives them. */
export function purgeRuns(world: World, machine: PacemakerMachine, device: string): AgentRun[] {
  const runs = plain(machine.pacemaker.fencer?.runs ?? []);
  const purged = runs.filter((run) => run.device === device && run.startedAt === null);
  for (const run of purged) dropRun(world, machine, run.number);
  return purged;
}

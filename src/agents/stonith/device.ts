import { type AgentBehaviour, type AgentCall, OCF } from '../../pacemaker/executor/agent';
import { STATUS } from '../../pacemaker/executor/history';
import { readyEvent } from '../../pacemaker/executor/operation-event';
import { actionAttempts, RETRY_PAUSE, retryWindow } from '../../pacemaker/fencer/limits';
import { WATCHDOG_AGENT } from '../../pacemaker/fencer/registry';
import { failAsNotSimulated, fenceAgent } from './run';
import { hasUnsimulatedFenceAgent } from './simulated';

/** The fencer's own work: registering a device, forgetting it. */
const REGISTER_TIME = 20;

/** A device is registered with the fencer of the node on which its resource is started. */
function registered(call: AgentCall): boolean {
  return call.machine.pacemaker?.devices?.includes(call.resource.id) === true;
}

function register(call: AgentCall, on: boolean): void {
  const { pacemaker } = call.machine;
  if (!pacemaker) return;
  const others = (pacemaker.devices ?? []).filter((id) => id !== call.resource.id);
  pacemaker.devices = on ? [...others, call.resource.id] : others;
}

const asksAgent = ({ action, intervalMs }: AgentCall): boolean =>
  action === 'start' || (action === 'monitor' && intervalMs > 0);

/** The fencer answers for this device itself. */
const isWatchdog = ({ resource }: AgentCall): boolean => resource.type === WATCHDOG_AGENT;

/** What the device's agent is asked when its resource is started or watched. */
function question(call: AgentCall): AgentCall {
  return {
    ...call,
    action: call.parameters.pcmk_monitor_action ?? 'monitor',
    ready: readyEvent(call.machine.name, call.callId),
  };
}

const timeoutOf = ({ parameters }: AgentCall): number => Number(parameters.CRM_meta_timeout) || 0;

/** Counts a failed attempt, and says whether pcmk_monitor_retries and the time allow another. */
function mayRetry(call: AgentCall): boolean {
  const { scratch, world } = call;
  const failures = Number(scratch.failures ?? 0) + 1;
  scratch.failures = String(failures);
  return failures < actionAttempts(call, 'monitor') && world.now < Number(scratch.since) + retryWindow(timeoutOf(call));
}

function askAgain(call: AgentCall): { again: number } {
  delete call.scratch.paused;
  const needs = fenceAgent(call.machine, call.resource.type)?.begin(question(call)) ?? 0;
  // A program's end cuts the wait short.
  return { again: needs === 'asynchronous' ? timeoutOf(call) : needs };
}

/** cluster-glue's plug-ins are installed, but are no programs. */
function withoutAgent({ world, machine, resource }: AgentCall) {
  if (hasUnsimulatedFenceAgent(machine, resource.type)) return failAsNotSimulated(world, machine, resource.type);
  return { rc: OCF.error, status: STATUS.error, reason: 'No such device', output: '' };
}

/** Resources of class stonith: devices that are registered with the fencer; starting one and watching it asks its agent. */
export const fenceDevice: AgentBehaviour = {
  begin(call) {
    const agent = asksAgent(call) && !isWatchdog(call) ? fenceAgent(call.machine, call.resource.type) : undefined;
    call.scratch.since = String(call.world.now);
    return agent ? agent.begin(question(call)) : REGISTER_TIME;
  },
  finish(call) {
    const { action, intervalMs, machine, resource } = call;
    if (action === 'stop') {
      register(call, false);
      return { rc: OCF.ok };
    }
    if (action === 'monitor' && intervalMs === 0) return { rc: registered(call) ? OCF.ok : OCF.notRunning };
    if (!asksAgent(call)) return { rc: OCF.unimplemented };
    if (action === 'monitor' && !registered(call))
      return { rc: OCF.notRunning, reason: `'${resource.id}' not active`, output: '' };
    if (isWatchdog(call)) {
      register(call, true);
      return { rc: OCF.ok };
    }
    if (call.scratch.paused) return askAgain(call);
    const result = fenceAgent(machine, resource.type)?.finish(question(call)) ?? withoutAgent(call);
    if ('again' in result) return result;
    if (result.rc !== OCF.ok && mayRetry(call)) {
      call.scratch.paused = 'true';
      return { again: RETRY_PAUSE };
    }
    const rc = result.rc === OCF.ok ? OCF.ok : OCF.error;
    if (action === 'start') register(call, rc === OCF.ok);
    return { ...result, rc };
  },
  isVolatile: (machine, agent, parameters) =>
    fenceAgent(machine, agent.type)?.isVolatile?.(machine, agent, parameters) ?? false,
  abandon: (call) => fenceAgent(call.machine, call.resource.type)?.abandon?.(question(call)),
};

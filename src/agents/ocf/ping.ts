import { ping as pingable } from '../../network/reach';
import { lookup as lookupName } from '../../network/resolve';
import { isLost, roundTripLoss } from '../../network/weak-links';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import { agentLog } from './agent-log';
import { hasCommand } from './commands';
import { publish } from './publish';
import { readState, removeState, writeState } from './state-file';

const RUN_TIME = 60;
/** Between two pings of one host, in ms. */
const PING_INTERVAL = 1000;

/** It is named after the attribute. */
function pidFileOf(call: AgentCall): string {
  const { pidfile, name = 'pingd' } = call.parameters;
  return pidfile ?? `/var/run/ping-${name}`;
}

function parametersOf(call: AgentCall) {
  const { parameters } = call;
  return {
    pidfile: pidFileOf(call),
    name: parameters.name ?? 'pingd',
    dampen: parameters.dampen ?? '5s',
    hosts: (parameters.host_list ?? '').split(/\s+/).filter((host) => host !== ''),
    multiplier: Number(parameters.multiplier ?? '1'),
    attempts: Number(parameters.attempts ?? '3') || 3,
    timeout: Number(parameters.timeout ?? '2') || 2,
    failureScore: Number(parameters.failure_score ?? '0') || 0,
    isVerbose: /^(true|yes|on|[12])$/i.test(parameters.debug ?? ''),
  };
}

/** The share of a host's pings that get no answer now. */
function lossTo(call: AgentCall, host: string): number {
  if (!hasCommand(call.machine, 'ping')) return 1;

  const found = lookupName(call.world, call.machine.name, host);
  const [address] = found.kind === 'found' ? found.addresses : [];
  const way = address === undefined ? undefined : pingable(call.world, call.machine.name, address);
  if (way?.kind !== 'connected') return 1;
  return way.weakness ? roundTripLoss(way.weakness) : 0;
}

/** Whether a host answers any of the attempts. */
function answers(call: AgentCall, host: string): boolean {
  const loss = lossTo(call, host);
  return loss < 1 && !isLost(call.world, loss ** parametersOf(call).attempts);
}

/** All hosts are pinged side by side: those that answer take the attempts, others their time-outs. */
function duration(call: AgentCall): number {
  const { hosts, attempts, timeout } = parametersOf(call);
  const silent = hosts.some((host) => lossTo(call, host) === 1);
  if (silent) return RUN_TIME + attempts * timeout * 1000 + (attempts - 1) * PING_INTERVAL;
  return RUN_TIME + (hosts.length > 0 ? (attempts - 1) * PING_INTERVAL : 0);
}

/** Counts the hosts that answer and tells the attribute manager. */
function update(call: AgentCall): AgentResult {
  const { hosts, multiplier, name, failureScore, dampen, isVerbose } = parametersOf(call);
  const reached = hosts.filter((host) => answers(call, host));
  if (isVerbose)
    for (const host of hosts) if (!reached.includes(host)) agentLog(call, 'WARNING', `${host} is inactive`);
  const score = reached.length * multiplier;
  if (!Number.isNaN(score)) publish(call, name, String(score), dampen);
  if (score < failureScore) {
    agentLog(call, 'WARNING', `${name} is less than failure_score(${failureScore})`);
    return { rc: OCF.error };
  }
  return { rc: OCF.ok };
}

/** ocf:pacemaker:ping: how many hosts answer, as a node attribute. */
export const ping: AgentBehaviour = {
  begin(call) {
    const { pidfile } = parametersOf(call);
    const looks = call.action === 'start' || (call.action === 'monitor' && readState(call, pidfile) !== undefined);
    return looks ? duration(call) : RUN_TIME;
  },
  finish(call) {
    const { pidfile, name, hosts } = parametersOf(call);
    if (hosts.length === 0 && call.action === 'validate-all') {
      agentLog(call, 'ERROR', 'Empty host_list.  Please specify some nodes to ping');
      return { rc: OCF.notConfigured };
    }

    switch (call.action) {
      case 'start':
        writeState(call, pidfile, '');
        return update(call);
      case 'stop':
        removeState(call, pidfile);
        publish(call, name, null);
        return { rc: OCF.ok };
      case 'monitor':
      case 'status':
        return readState(call, pidfile) === undefined ? { rc: OCF.notRunning } : update(call);
      case 'reload-agent':
      case 'validate-all':
        return { rc: OCF.ok };
      default:
        return { rc: OCF.unimplemented };
    }
  },
};

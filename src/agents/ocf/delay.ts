import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import { readState, removeState, writeState } from './state-file';

const RUN_TIME = 20;
const SECONDS = /^(\d+\.?\d*|\.\d+)$/;
const INVALID: AgentResult = { rc: OCF.invalidParameter, reason: 'Some of the instance parameters are invalid' };

function statePath(call: AgentCall): string {
  return `/run/resource-agents/Delay-${call.resource.id}.state`;
}

function isRunning(call: AgentCall): boolean {
  return readState(call, statePath(call)) !== undefined;
}

/** A delay is a plain number. Unlike an operation's timeout, it takes no unit. */
function isValid({ parameters }: AgentCall): boolean {
  return [parameters.startdelay, parameters.stopdelay, parameters.mondelay].every(
    (text) => !text || SECONDS.test(text),
  );
}

function delaySeconds(call: AgentCall): number {
  const { action, parameters } = call;
  if (!isValid(call)) return 0;
  if (action === 'start') return isRunning(call) ? 0 : Number(parameters.startdelay || 20);
  if (action === 'stop') return Number(parameters.stopdelay || 30);
  return action === 'monitor' && isRunning(call) ? Number(parameters.mondelay || 30) : 0;
}

/** ocf:heartbeat:Delay: everything takes its time. */
export const delay: AgentBehaviour = {
  begin: (call) => RUN_TIME + Math.round(delaySeconds(call) * 1000),
  finish(call) {
    if (call.action === 'stop' && !isRunning(call)) return { rc: OCF.ok };
    if (call.action === 'start' && isRunning(call)) return { rc: OCF.ok };
    if (!isValid(call)) return INVALID;

    switch (call.action) {
      case 'start':
        return { rc: writeState(call, statePath(call), '') ? OCF.ok : OCF.error };
      case 'stop':
        removeState(call, statePath(call));
        return { rc: OCF.ok };
      case 'monitor':
      case 'status':
        return { rc: isRunning(call) ? OCF.ok : OCF.notRunning };
      case 'validate-all':
        return { rc: OCF.ok };
      default:
        return { rc: OCF.unimplemented };
    }
  },
};

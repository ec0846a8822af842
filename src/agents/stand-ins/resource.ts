import { entryOf } from '../../kernel/records';
import { type AgentBehaviour, type AgentCall, OCF } from '../../pacemaker/executor/agent';
import { readState, removeState, writeState } from '../ocf/state-file';
import { hasLostAddress, holdAddress, releaseAddress } from './address';
import { restoreAttributes, updateConnectivity, updateScore } from './attributes';
import { recordOf, type StandInState, statePath } from './state';

/** Of an action whose duration isn't recorded. */
export const USUAL_DURATION_MS = 200;
const MONITOR_MS = 40;

/** Puts a resource into a state, without the attributes that an action would set. False if the disk refuses. */
export function setStandIn(call: AgentCall, state: StandInState): boolean {
  holdAddress(call);
  return writeState(call, statePath(call), `${state}\n`);
}

const stateOf = (call: AgentCall) => readState(call, statePath(call))?.trim();

function start(call: AgentCall): number {
  if (!setStandIn(call, 'started')) return OCF.error;
  restoreAttributes(call);
  updateScore(call, 'start');
  updateConnectivity(call, true);
  return OCF.ok;
}

function stop(call: AgentCall): number {
  removeState(call, statePath(call));
  releaseAddress(call);
  updateConnectivity(call, false);
  return OCF.ok;
}

function monitor(call: AgentCall): number {
  const state = stateOf(call);
  if (state === undefined || hasLostAddress(call)) return OCF.notRunning;
  if (/^\d+$/.test(state)) return Number(state);
  if (state === 'demoted' && setStandIn(call, 'started')) updateScore(call, 'demote');
  updateConnectivity(call, true);
  return state === 'promoted' ? OCF.promoted : OCF.ok;
}

function promote(call: AgentCall): number {
  if (stateOf(call) === undefined) return OCF.notRunning;
  if (!setStandIn(call, 'promoted')) return OCF.error;
  updateScore(call, 'promote');
  return OCF.ok;
}

const succeed = () => OCF.ok;

const ACTIONS: Readonly<Record<string, (call: AgentCall) => number>> = {
  start,
  stop,
  monitor,
  promote,
  demote: (call) => (setStandIn(call, 'demoted') ? OCF.ok : OCF.error),
  status: monitor,
  migrate_from: start,
  migrate_to: stop,
  notify: succeed,
  reload: succeed,
  'reload-agent': succeed,
  'validate-all': succeed,
};

/** Plays any resource agent: it keeps the OCF contract, and takes as long as the real one is recorded to have taken. */
export const resourceStandIn: AgentBehaviour = {
  begin: (call) =>
    call.action === 'monitor' ? MONITOR_MS : (entryOf(recordOf(call)?.durations, call.action) ?? USUAL_DURATION_MS),
  finish: (call) => ({ rc: entryOf(ACTIONS, call.action)?.(call) ?? OCF.unimplemented }),
};

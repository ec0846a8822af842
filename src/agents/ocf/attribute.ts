import { attributeOf } from '../../pacemaker/attributes/table';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import { hasPacemaker, hostOf } from '../../pacemaker/peers';
import { publish } from './publish';
import { readState, removeState, touchState } from './state-file';

const RUN_TIME = 50;
const DONE = { rc: OCF.ok };

function settingsOf({ parameters, resource }: AgentCall) {
  return {
    file: parameters.state ?? `/var/run/opa-${resource.id}.state`,
    name: parameters.name ?? `opa-${resource.id}`,
    active: parameters.active_value ?? '1',
    inactive: parameters.inactive_value ?? '0',
  };
}

function currentValue({ world, machine }: AgentCall, name: string): string {
  if (!hasPacemaker(machine)) return '';
  return attributeOf(hostOf(world, machine), machine.pacemaker.nodeName, name)?.value ?? '';
}

function start(call: AgentCall): AgentResult {
  const { file, name, active } = settingsOf(call);
  if (!touchState(call, file)) return { rc: OCF.error, reason: `Unable to manage state file ${file}` };

  publish(call, name, active);
  return DONE;
}

function stop(call: AgentCall): AgentResult {
  const { file, name, inactive } = settingsOf(call);
  if (monitor(call).rc === OCF.notRunning) return DONE;

  removeState(call, file);
  publish(call, name, inactive);
  return DONE;
}

function monitor(call: AgentCall): AgentResult {
  const { file, name, active, inactive } = settingsOf(call);
  const isStarted = readState(call, file) !== undefined;
  const healthy = isStarted ? DONE : { rc: OCF.notRunning };

  const value = currentValue(call, name);
  const expected = isStarted ? active : inactive;
  if (value === expected || (!isStarted && value === '')) return healthy;
  return { rc: OCF.error, reason: `Node attribute ${name}='${value}' differs from expected value '${expected}'` };
}

function validate(call: AgentCall): AgentResult {
  const { active, inactive } = settingsOf(call);
  if (active !== inactive) return DONE;
  return {
    rc: OCF.notConfigured,
    reason: `active value '${active}' must be different from inactive value '${inactive}'`,
  };
}

const ACTIONS = new Map<string, (call: AgentCall) => AgentResult>([
  ['start', start],
  ['migrate_from', start],
  ['stop', stop],
  ['migrate_to', stop],
  ['monitor', monitor],
  ['status', monitor],
  // The monitor would take the old value for a failure.
  ['reload', start],
  ['reload-agent', start],
  ['validate-all', validate],
]);

/** ocf:pacemaker:attribute: a value while it runs, another while it doesn't. */
export const attribute: AgentBehaviour = {
  begin: () => RUN_TIME,
  finish: (call) => ACTIONS.get(call.action)?.(call) ?? { rc: OCF.unimplemented },
};

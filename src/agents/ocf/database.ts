import { entryOf } from '../../kernel/records';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import { absent } from './absent';

const RUN_TIME = 50;

export type Outcome = ReturnType<AgentBehaviour['finish']>;
export const DONE: AgentResult = { rc: OCF.ok };

export const isProbe = ({ action, intervalMs }: AgentCall) => action === 'monitor' && intervalMs === 0;
export const notInstalled = (reason: string): AgentResult => ({ rc: OCF.notInstalled, reason });

/** The parameters that are set, over the defaults. */
export function parametersOf<P extends Record<string, string>>(
  { parameters }: Pick<AgentCall, 'parameters'>,
  defaults: P,
): P {
  return Object.fromEntries(
    Object.entries(defaults).map(([name, usual]) => [name, entryOf(parameters, name) || usual]),
  ) as P;
}

/** Such an agent is loaded with its server. On a machine without one it has to do just what is done while it isn't loaded. */
export function databaseAgent(packages: readonly string[], act: (call: AgentCall) => Outcome): AgentBehaviour {
  const isInstalled = ({ machine }: AgentCall) => packages.some((name) => entryOf(machine.packages, name));
  return {
    begin: (call) => (isInstalled(call) ? RUN_TIME : absent.begin(call)),
    finish: (call) => (isInstalled(call) ? act(call) : absent.finish(call)),
  };
}

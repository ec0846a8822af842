import { peekInode } from '../machine/files';
import type { AgentBehaviour, AgentFacts, AgentFinder, Agents } from '../pacemaker/executor/agent';
import type { Machine } from '../world/machine';
import { RESTART_PARAMETERS, SECRET_PARAMETERS, WITH_RELOAD_AGENT } from './facts/digest-facts';
import { isOwnScript, originOf } from './installed';
import { hasInitFile, hasInitScript } from './lsb';
import { absent } from './ocf/absent';
import { script, scriptPath } from './ocf/script';
import { hasStandIn, isRecordedAgent } from './stand-ins/choice';
import { resourceStandIn } from './stand-ins/resource';
import { fenceDevice } from './stonith/device';
import { fenceAgent } from './stonith/run';
import { systemdUnit } from './systemd/unit';
import { simulatedAgent } from './table';
import { unexecutable } from './unexecutable';

export function fullName(agent: { class: string; provider: string | null; type: string }): string {
  return agent.provider === null ? `${agent.class}:${agent.type}` : `${agent.class}:${agent.provider}:${agent.type}`;
}

/**
 * An OCF agent is an executable file in its provider's folder. Behaviours in code stand for the packaged ones; any other
 * file, or a packaged script that was changed, is run as the script that it is.
 */
function ocfAgent(machine: Machine, provider: string, type: string): AgentBehaviour | undefined {
  const file = peekInode(machine, scriptPath(provider, type));
  if (file?.kind !== 'file') return undefined;
  if ((file.mode & 0o111) === 0) return unexecutable;
  if (isOwnScript(machine, provider, type)) return script;
  return packagedAgent(originOf(machine, provider, type));
}

export function packagedAgent({ provider, type }: { provider: string; type: string }): AgentBehaviour {
  return simulatedAgent(`ocf:${provider}:${type}`) ?? absent;
}

export const findAgent: AgentFinder = (machine, agent) => {
  const installed = installedAgent(machine, agent);
  const isPlayed = agent.class !== 'stonith' && hasStandIn(machine, agent);
  return isPlayed && (installed || isRecordedAgent(machine, agent)) ? resourceStandIn : installed;
};

const installedAgent: AgentFinder = (machine, agent) => {
  if ((agent.class === 'lsb' || agent.class === 'service') && hasInitScript(machine, agent.type)) return script;
  if (agent.class === 'lsb' && hasInitFile(machine, agent.type)) return unexecutable;
  if (agent.class === 'systemd' || agent.class === 'service') return systemdUnit;
  if (agent.class === 'stonith') return fenceDevice;
  return agent.class === 'ocf' && agent.provider !== null ? ocfAgent(machine, agent.provider, agent.type) : undefined;
};

const agentFacts: AgentFacts = (agent) => {
  const name = fullName(agent);
  return {
    restart: Object.hasOwn(RESTART_PARAMETERS, name) ? (RESTART_PARAMETERS[name] ?? null) : null,
    hasReloadAgent: WITH_RELOAD_AGENT.test(name),
    secret: Object.hasOwn(SECRET_PARAMETERS, name) ? (SECRET_PARAMETERS[name] ?? []) : [],
  };
};

/** What live clusters run. */
export const agents: Agents = { find: findAgent, facts: agentFacts, fence: fenceAgent };

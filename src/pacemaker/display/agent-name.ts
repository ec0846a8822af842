import type { Agent } from '../scheduler/model/history';

/** Formats an agent's name, such as `ocf:heartbeat:IPaddr2` or `stonith:fence_xvm`. */
export function agentName(agent: Agent): string {
  return agent.provider === null ? `${agent.class}:${agent.type}` : `${agent.class}:${agent.provider}:${agent.type}`;
}

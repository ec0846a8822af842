import type { Agent } from '../scheduler/model/history';

/** `ocf:heartbeat:IPaddr2`, `stonith:fence_xvm` */
export function agentName(agent: Agent): string {
  return agent.provider === null ? `${agent.class}:${agent.type}` : `${agent.class}:${agent.provider}:${agent.type}`;
}

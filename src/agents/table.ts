import type { AgentBehaviour } from '../pacemaker/executor/agent';
import { withParameterNotices } from './parameter-support';
import { withTraces } from './trace/behaviour';

/**
 * Agents whose actions are simulated, by `class:provider:type`. A family lists its agents in its services, so that they
 * load only where its packages are installed.
 */
export type AgentTable = Readonly<Record<string, AgentBehaviour>>;

const agents = new Map<string, AgentBehaviour>();

/** Joins a family's agents. Code, not truth: called when the family is loaded, before a world needs it. */
export function registerAgents(table: AgentTable): void {
  for (const [name, behaviour] of Object.entries(table))
    agents.set(name, withParameterNotices(name, withTraces(behaviour)));
}

export function simulatedAgent(name: string): AgentBehaviour | undefined {
  return agents.get(name);
}

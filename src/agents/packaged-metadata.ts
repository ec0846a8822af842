import { entryOf } from '../kernel/records';
import { profileOf } from '../machine/distribution/profile';
import { hasUpdate } from '../machine/packages/updates';
import type { Machine } from '../world/machine';
import type { AgentMetadata, AgentParameter } from './metadata';

interface Agent extends Pick<AgentMetadata, 'type'> {
  readonly parameters: readonly Pick<AgentParameter, 'name' | 'default' | 'required'>[];
}

/** An agent's metadata as a machine's package has it. The catalogue's is that of Debian, without updates. */
export function asPackagedOn<Metadata extends Agent>(machine: Machine, agent: Metadata): Metadata {
  const { type, parameters } = agent;
  if (type === 'exportfs' && hasUpdate(machine, 'resource-agents'))
    return {
      ...agent,
      parameters: parameters.map((each) => (each.name === 'fsid' ? { ...each, required: false } : each)),
    };

  if (type !== 'mysql' && type !== 'mariadb') return agent;
  const paths = profileOf(machine).mysqlAgent;
  return {
    ...agent,
    parameters: parameters.map((each) => ({ ...each, default: entryOf(paths, each.name) ?? each.default })),
  };
}

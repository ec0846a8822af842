import { entryOf } from '../../kernel/records';
import { agentName } from '../../pacemaker/display/agent-name';
import type { Agent } from '../../pacemaker/scheduler/model/history';
import type { Machine } from '../../world/machine';
import type { DescribedAgent, DescribedParameter } from '../describe';

const ACTIONS = [
  ...['start', 'stop'].map((name) => ({ name, timeout: '20s' })),
  { name: 'monitor', timeout: '20s', interval: '60s' },
];

const parameterNamed = (name: string): DescribedParameter => ({
  name,
  type: 'string',
  default: null,
  values: null,
  required: false,
  advanced: false,
  deprecated: false,
  deprecatedBy: [],
  uniqueGroup: null,
  reloadable: false,
  shortdesc: null,
  longdesc: null,
});

/** What is known of an agent, with every parameter that the real cluster gives it: its release may have more. */
export function standInMetadata(machine: Machine, agent: Agent, known: DescribedAgent | undefined): DescribedAgent {
  const { class: standard, provider, type } = agent;
  const { parameters = [] } = known ?? {};
  const added = (entryOf(machine.standIns, agentName(agent)) ?? [])
    .filter((name) => !parameters.some((each) => each.name === name))
    .map(parameterNamed);
  const unknown = { standard, provider, type, actions: ACTIONS, shortdesc: `Stand-in for ${type}`, longdesc: null };
  return { ...(known ?? unknown), parameters: [...parameters, ...added] };
}

/** The pages of the agents that are installed on a machine. As the real ones, they are made from the agents' metadata. */
import { fenceTypes, ocfProviders, ocfTypes } from '../../../agents/installed';
import { type AgentCatalogue, type AgentParameter, loadAgents } from '../../../agents/metadata';
import { asPackagedOn } from '../../../agents/packaged-metadata';
import { entryOf } from '../../../kernel/records';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Page } from '../../kit/manual-page';

function meaningOf(
  { name, required, values, deprecatedBy, default: value }: AgentParameter,
  words = '',
): [string, string] {
  const remarks = [
    deprecatedBy.length > 0 ? `An older name of ${deprecatedBy.join(' or ')}.` : words.replace(/(?<=[^.])$/, '.'),
    required && deprecatedBy.length === 0 && 'Required.',
    values && `One of: ${values.join(', ')}.`,
    value && `Default: ${value}`,
  ];
  return [name, remarks.filter(Boolean).join(' ')];
}

function pageOf(catalogue: AgentCatalogue, machine: Machine, provider: string | null, type: string): Page[] {
  const isFence = provider === null;
  const standard = isFence ? 'stonith' : 'ocf';
  const known = catalogue.agent(standard, provider, type);
  if (!known) return [];

  const agent = asPackagedOn(machine, known);
  const [short = `the agent ${type}`, long, words] = catalogue.descriptions(standard, provider, type);
  const actions = agent.actions.map(({ name = '', ...rest }): [string, string] => [
    name,
    Object.entries(rest)
      .map((pair) => pair.join('='))
      .join(' '),
  ]);
  const usage = `Give it these parameters in pcs stonith create, or as NAME=VALUE lines on standard input. ${type} --help lists the same as options of the command. Its actions are ${actions.map(([name]) => name).join(', ')}. Pacemaker adds parameters of its own, such as pcmk_host_map.`;
  const page = {
    name: isFence ? type : `ocf_${provider}_${type}`,
    section: isFence ? '8' : '7',
    purpose: short,
    synopsis: [
      isFence
        ? `pcs stonith create ID ${type} [NAME=VALUE]...`
        : `pcs resource create ID ocf:${provider}:${type} [NAME=VALUE]...`,
    ],
    paragraphs: [...(long ? [long] : []), ...(isFence ? [usage] : [])],
    lists: [
      { heading: 'PARAMETERS', entries: agent.parameters.map((each) => meaningOf(each, entryOf(words, each.name))) },
      { heading: 'SUGGESTED OPERATIONS', entries: isFence ? [] : actions },
    ],
    examples: [],
    also: isFence ? 'pacemaker-fenced(7), pcs(8)' : 'pacemaker(7), pcs(8)',
  };
  return [page];
}

export async function agentPages(world: World, machine: Machine): Promise<Page[]> {
  const catalogue = (await loadAgents()).of(world);
  return [
    ...fenceTypes(machine).flatMap((type) => pageOf(catalogue, machine, null, type)),
    ...ocfProviders(machine).flatMap((provider) =>
      ocfTypes(machine, provider).flatMap((type) => pageOf(catalogue, machine, provider, type)),
    ),
  ];
}

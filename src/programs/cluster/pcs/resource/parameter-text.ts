import type { AgentParameter } from '../agents';

/** A description in one line, however its source is broken into lines. */
export const oneLine = (text: string): string => text.trim().replace(/\s*\n\s*/g, ' ');

/** The options with which the shell functions of OCF agents trace what they do. */
export const TRACING = {
  trace_ra: '1 turns tracing on: the agent writes down every step, into trace_file if that is set',
  trace_file: 'File that the trace goes to',
};

/** The common options of every fence device, which Pacemaker itself reads. */
export const FENCING = {
  pcmk_host_map: 'What the device calls each node, as node1:1;node2:2, where that is not the node name',
  pcmk_host_list: 'Nodes that the device can fence, as node1,node2',
  pcmk_host_check:
    "How to learn which nodes the device can fence: dynamic-list (asks the device's list), static-list (pcmk_host_list), status (asks the device about each node), none (any node)",
  pcmk_delay_max: 'Longest random wait before fencing, for devices that must not fence two nodes at once',
  pcmk_delay_base: 'Wait before fencing, for all nodes or as node1:1s;node2:5 for each',
  pcmk_action_limit: 'How many actions the device does at the same time; -1: any number',
};

/** A parameter's name, followed by marks such as `(required)`. */
export function parameterTitle({ name, required, uniqueGroup, deprecated, deprecatedBy }: AgentParameter): string {
  const words = [name];
  if (required) words.push('(required)');
  if (uniqueGroup !== null) {
    words.push(uniqueGroup.startsWith('__pcs_unique_group_') ? '(unique)' : `(unique group: ${uniqueGroup})`);
  }
  if (deprecated) words.push(deprecatedBy.length > 0 ? `(deprecated by ${deprecatedBy.join(', ')})` : '(deprecated)');
  return words.join(' ');
}

export function parameterDescription({ longdesc, shortdesc }: AgentParameter): string {
  return oneLine(longdesc ?? shortdesc ?? '') || 'No description available';
}

/** One line for each parameter, and for those that all agents of the standard have. */
export function briefParameterLines(parameters: readonly AgentParameter[], standard: string, full: boolean): string[] {
  const common = standard === 'stonith' ? FENCING : standard === 'ocf' && full ? TRACING : {};
  return [
    ...parameters.map((parameter) => `  ${parameterTitle(parameter)}: ${parameterDescription(parameter)}`),
    ...Object.entries(common).map(([name, description]) => `  ${name}: ${description}`),
  ];
}

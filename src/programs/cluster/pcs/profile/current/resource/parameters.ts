/** `describe` of pcs 0.12 gives each parameter's type and default. */
import type { AgentParameter } from '../../../agents';
import { quoteList } from '../../../reports';
import { FENCING, parameterDescription, parameterTitle, TRACING } from '../../../resource/parameter-text';

function parameter(name: string, longdesc: string, facts: Partial<AgentParameter>): AgentParameter {
  const plain = { shortdesc: null, type: 'string', default: null, values: null, uniqueGroup: null, deprecatedBy: [] };
  return { name, longdesc, ...plain, required: false, advanced: false, deprecated: false, reloadable: false, ...facts };
}

const OF_OCF_AGENTS = [
  parameter('trace_ra', TRACING.trace_ra, { type: 'integer', default: '0', advanced: true }),
  parameter('trace_file', TRACING.trace_file, { advanced: true }),
];

const OF_FENCE_AGENTS = [
  parameter('pcmk_host_argument', 'The parameter in which the agent is told the node to fence', { advanced: true }),
  parameter('pcmk_host_map', FENCING.pcmk_host_map, {}),
  parameter('pcmk_host_list', FENCING.pcmk_host_list, {}),
  parameter('pcmk_host_check', FENCING.pcmk_host_check, { values: ['dynamic-list', 'none', 'static-list', 'status'] }),
  parameter('pcmk_delay_max', FENCING.pcmk_delay_max, { type: 'time', default: '0s' }),
  parameter('pcmk_delay_base', FENCING.pcmk_delay_base, { default: '0s' }),
  parameter('pcmk_action_limit', FENCING.pcmk_action_limit, { type: 'integer', default: '1' }),
  ...['reboot', 'off', 'on', 'list', 'monitor', 'status'].flatMap((action) => [
    parameter(`pcmk_${action}_action`, `The agent's action to run in place of '${action}'`, {
      default: action,
      advanced: true,
    }),
    parameter(`pcmk_${action}_timeout`, `How long '${action}' may take on this device`, {
      type: 'time',
      default: '60s',
      advanced: true,
    }),
    parameter(`pcmk_${action}_retries`, `How often '${action}' is tried within its timeout`, {
      type: 'integer',
      default: '2',
      advanced: true,
    }),
  ]),
];

export function parameterLines(own: readonly AgentParameter[], standard: string, full: boolean): string[] {
  const common = standard === 'stonith' ? OF_FENCE_AGENTS : standard === 'ocf' ? OF_OCF_AGENTS : [];
  return [...own, ...common.filter(({ advanced }) => full || !advanced)].flatMap((each) => [
    `  ${parameterTitle(each)}${each.advanced ? ' (advanced use only)' : ''}`,
    `    Description: ${parameterDescription(each)}`,
    each.values?.length ? `    Allowed values: ${quoteList(each.values)}` : `    Type: ${each.type}`,
    ...(each.default ? [`    Default: ${each.default}`] : []),
  ]);
}

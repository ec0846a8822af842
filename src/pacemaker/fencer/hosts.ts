/** Which targets a device can fence, by its pcmk_host_* parameters. */
import type { FenceDevice } from '../../world/fencing';

/** How a device's targets are found out. */
export type HostCheck = 'none' | 'static-list' | 'dynamic-list' | 'status';

const CHECKS: readonly string[] = ['none', 'static-list', 'dynamic-list', 'status'];

/** As configured, else by what else is configured, else by what the agent can do. */
export function hostCheck({ parameters, unlisted }: FenceDevice, actions: readonly string[] | undefined): HostCheck {
  const given = parameters.pcmk_host_check?.toLowerCase();
  if (given !== undefined && CHECKS.includes(given)) return given as HostCheck;
  if (parameters.pcmk_host_list !== undefined || parameters.pcmk_host_map !== undefined) return 'static-list';
  if (!unlisted && actions?.includes('list') !== false) return 'dynamic-list';
  return actions?.includes('status') === false ? 'none' : 'status';
}

/** Names in a list, whatever stands between them: of pcmk_host_list, or of what an agent's `list` prints. */
export function hostNames(text: string): string[] {
  return text.split(/[\s,;]+/).filter((name) => name !== '');
}

/** pcmk_host_map: `node1:plug1;node2:plug2,plug3`. */
export function hostMapIn(text = ''): Map<string, string> {
  const found = new Map<string, string>();
  for (const entry of text.split(/[;\s]+/)) {
    const pair = /^([^:=]+)[:=](.+)$/.exec(entry);
    if (pair) found.set(pair[1] as string, pair[2] as string);
  }
  return found;
}

const hostMap = ({ parameters }: FenceDevice) => hostMapIn(parameters.pcmk_host_map);

/** What the device calls a target. */
export function plugOf(device: FenceDevice, target: string): string {
  return hostMap(device).get(target) ?? target;
}

/** The parameter by which an agent takes its target, from the agent's metadata. Undefined: that is no metadata. */
export function hostArgumentIn(metadata: string): string | undefined {
  if (!metadata.includes('<resource-agent')) return undefined;
  const names = [...metadata.matchAll(/<parameter\s[^>]*?\bname\s*=\s*["'](\w+)["']/g)].map(([, name]) => name);
  return ['port', 'plug'].find((name) => names.includes(name)) ?? 'none';
}

/** Whether a target is one of the device's static list. */
export function isListed(device: FenceDevice, target: string): boolean {
  return hostNames(device.parameters.pcmk_host_list ?? '').includes(target) || hostMap(device).has(target);
}

/** Which targets a device can fence, by its pcmk_host_* parameters. */
import type { FenceDevice } from '../../world/fencing';

/** The values of pcmk_host_check, which selects how the fencer determines a device's targets. */
export type HostCheck = 'none' | 'static-list' | 'dynamic-list' | 'status';

const CHECKS: readonly string[] = ['none', 'static-list', 'dynamic-list', 'status'];

/**
 * A device's pcmk_host_check. The default depends on whether a host list or map is set, and then on the agent's
 * actions.
 */
export function hostCheck({ parameters, unlisted }: FenceDevice, actions: readonly string[] | undefined): HostCheck {
  const given = parameters.pcmk_host_check?.toLowerCase();
  if (given !== undefined && CHECKS.includes(given)) return given as HostCheck;
  if (parameters.pcmk_host_list !== undefined || parameters.pcmk_host_map !== undefined) return 'static-list';
  if (!unlisted && actions?.includes('list') !== false) return 'dynamic-list';
  return actions?.includes('status') === false ? 'none' : 'status';
}

/** Splits pcmk_host_list, or the output of an agent's `list` action, into host names. */
export function hostNames(text: string): string[] {
  return text.split(/[\s,;]+/).filter((name) => name !== '');
}

/** Parses a pcmk_host_map such as `node1:plug1;node2:plug2,plug3`. */
export function hostMapIn(text = ''): Map<string, string> {
  const found = new Map<string, string>();
  for (const entry of text.split(/[;\s]+/)) {
    const pair = /^([^:=]+)[:=](.+)$/.exec(entry);
    if (pair) found.set(pair[1] as string, pair[2] as string);
  }
  return found;
}

const hostMap = ({ parameters }: FenceDevice) => hostMapIn(parameters.pcmk_host_map);

/** The device's name for a target, according to pcmk_host_map. */
export function plugOf(device: FenceDevice, target: string): string {
  return hostMap(device).get(target) ?? target;
}

/** Finds the parameter that passes the target to an agent. Returns undefined if the text is not agent metadata. */
export function hostArgumentIn(metadata: string): string | undefined {
  if (!metadata.includes('<resource-agent')) return undefined;
  const names = [...metadata.matchAll(/<parameter\s[^>]*?\bname\s*=\s*["'](\w+)["']/g)].map(([, name]) => name);
  return ['port', 'plug'].find((name) => names.includes(name)) ?? 'none';
}

/** Whether the target appears in the device's pcmk_host_list or pcmk_host_map. */
export function isListed(device: FenceDevice, target: string): boolean {
  return hostNames(device.parameters.pcmk_host_list ?? '').includes(target) || hostMap(device).has(target);
}

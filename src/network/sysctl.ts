import type { Machine } from '../world/machine';
import { readConfig } from './etc';

/** Whether a boolean sysctl under /proc/sys is enabled. */
export const isSysctlOn = (machine: Machine, path: string) => Number(readConfig(machine, `/proc/sys/${path}`)) > 0;

/** The greater of an interface's value and that of `all`. An interface that was made since the boot has the default. */
function interfaceValue(machine: Machine, device: string, name: 'rp_filter' | 'promote_secondaries'): number {
  const read = (scope: string) => readConfig(machine, `/proc/sys/net/ipv4/conf/${scope}/${name}`);
  return Math.max(Number(read('all')), Number(read(device) ?? read('default')));
}

const STRICT = 1;

/** Whether an interface drops the packets whose answer would leave by another. */
export const hasStrictPathFilter = (machine: Machine, device: string): boolean =>
  interfaceValue(machine, device, 'rp_filter') === STRICT;

/** Whether the other addresses of a subnet stay when an interface loses its first one. */
export const promotesSecondaries = (machine: Machine, device: string): boolean =>
  interfaceValue(machine, device, 'promote_secondaries') > 0;

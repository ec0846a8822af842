import type { Machine } from '../world/machine';
import { readConfig } from './etc';

/** Whether a boolean sysctl under /proc/sys is enabled. */
export const isSysctlOn = (machine: Machine, path: string) => Number(readConfig(machine, `/proc/sys/${path}`)) > 0;

const STRICT = 1;

/** Whether an interface drops the packets whose answer would leave by another. One made since the boot has the default. */
export function hasStrictPathFilter(machine: Machine, device: string): boolean {
  const modeOf = (scope: string) => readConfig(machine, `/proc/sys/net/ipv4/conf/${scope}/rp_filter`);
  return Math.max(Number(modeOf('all')), Number(modeOf(device) ?? modeOf('default'))) === STRICT;
}

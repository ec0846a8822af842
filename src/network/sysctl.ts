import type { Machine } from '../world/machine';
import { readConfig } from './etc';

/** Whether a boolean sysctl under /proc/sys is enabled. */
export const isSysctlOn = (machine: Machine, path: string) => Number(readConfig(machine, `/proc/sys/${path}`)) > 0;

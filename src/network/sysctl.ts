import type { Machine } from '../world/machine';
import { readConfig } from './etc';

/** Whether a switch under /proc/sys is on. */
export const isSysctlOn = (machine: Machine, path: string) => Number(readConfig(machine, `/proc/sys/${path}`)) > 0;

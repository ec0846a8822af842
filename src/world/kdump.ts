import type { MachineNetwork } from './network';
import type { Millis } from './time';

export interface KdumpState {
  /** The capture kernel that kdump.service has loaded, and whom it is to tell of a crash. */
  loaded?: { nodes: string[]; port: number; intervalMs: Millis; path: string };
  /** While the capture kernel runs: the network that it has taken over from the crashed one. */
  network?: MachineNetwork;
  /** When fence_kdump last heard from each address. */
  heard?: Record<string, Millis>;
}

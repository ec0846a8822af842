import type { Machine } from '../world/machine';
import type { World } from '../world/world';

/**
 * A simulated server that a resource agent or a user starts directly, without a systemd unit. Its process records have
 * the `daemon` field. Kernel threads are registered under their command instead, such as `[nfsd]`.
 */
export interface DaemonBehaviour {
  /** Handles a signal sent to one of the server's processes, including the effect on its other processes. */
  signal(world: World, machine: Machine, pid: number, signal: string): void;
  /** Lets it keep a signal for when it is continued. If absent, the signal is lost. */
  signalWhileSuspended?(machine: Machine, pid: number, signal: string): void;
  /** Called after one of its processes was stopped or continued. Those signals never reach `signal`. */
  suspended?(world: World, machine: Machine): void;
}

const table = new Map<string, DaemonBehaviour>();

/**
 * Registers daemon behaviours. The registry is not part of the world: `simulation/` fills it when a layer is loaded.
 */
export function registerDaemons(daemons: Readonly<Record<string, DaemonBehaviour>>): void {
  for (const [kind, behaviour] of Object.entries(daemons)) table.set(kind, behaviour);
}

export function daemonOf(kind: string): DaemonBehaviour | undefined {
  return table.get(kind);
}

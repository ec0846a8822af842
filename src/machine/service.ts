import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { ServiceEnd, UnitExecution } from '../world/unit';
import type { World } from '../world/world';

export type { ServiceEnd };

/**
 * The simulated behaviour of a service's main process, supplied by a higher layer. The unit file still controls
 * dependencies, restarts and enablement. The methods modify the world that they are given.
 *
 * Use it for a daemon that systemd starts, and `DaemonBehaviour` for one that an agent starts. Keep all state in the
 * world: one object serves every machine and every fork.
 */
export interface ServiceBehaviour {
  /**
   * Called once the main process exists under `pid`. Returns how long the service takes to become active, or how it
   * fails. The daemon's journal messages must be written here.
   */
  start(world: World, machine: Machine, pid: number): ServiceStart;
  /** Returns false if the unit of this name runs a different program on this machine. */
  isFor?(machine: Machine): boolean;
  /** Called when systemd stops the service. Returns how long stopping takes, after which `ended` is called. */
  stop(world: World, machine: Machine): Millis | 'asynchronous';
  /**
   * Called when the main process has been stopped, was killed or has exited, but not at power-off. Must clear all
   * runtime state.
   */
  ended(world: World, machine: Machine, how: ServiceEnd): void;
  /** Matches the options on its command line that it obeys. Others that an administrator adds are reported. */
  readonly options?: RegExp;
  /** Handles SIGHUP, or the signal that its packaged `ExecReload=` sends. */
  reload?(world: World, machine: Machine): void;
  /** Whether a reload fails if the daemon exits over it. Most daemons exit only after `ExecReload=` has succeeded. */
  readonly exitFailsReload?: boolean;
  /**
   * Returns the main process's command line if it differs from `ExecStart=`, as for a script or a daemon that renames
   * itself.
   */
  command?(machine: Machine): string;
  /** Called when a child process is killed or exits. If absent, only the process record is removed. */
  childEnded?(world: World, machine: Machine, pid: number, command: string, how: ServiceEnd): void;
  /** Called when a command that the service ran through the shell has ended. */
  executed?(world: World, machine: Machine, execution: UnitExecution, how: ServiceEnd): void;
  /** Called when a process of the unit is suspended by SIGSTOP or resumed by SIGCONT. */
  suspended?(world: World, machine: Machine, pid: number, stopped: boolean): void;
  /** Further processes of the unit, as `ps` and the CGroup tree show them. */
  children?(machine: Machine): (string | ServiceChild)[];
}

/** The `options` of a daemon that checks its whole command line itself. */
export const ALL_OPTIONS = /.+/;

/** A service's child process that runs as a specific user. */
export interface ServiceChild {
  readonly command: string;
  /** The name of the user that the process runs as. */
  readonly user: string;
}

export type ServiceStart =
  | { kind: 'starting'; readyAfter: Millis }
  /** The service will later call `serviceReady` or `serviceExited` itself. */
  | { kind: 'asynchronous' }
  | { kind: 'failed'; status: number; after: Millis };

/** Behaviours by unit name with suffix, e.g. `corosync.service`. */
export type ServiceTable = Readonly<Record<string, ServiceBehaviour>>;

const table = new Map<string, ServiceBehaviour>();

/**
 * Registers service behaviours. The registry is not part of the world: `simulation/` fills it when a layer is loaded.
 */
export function registerServices(services: ServiceTable): void {
  for (const [unit, behaviour] of Object.entries(services)) table.set(unit, behaviour);
}

/** Returns the simulated behaviour of a unit. An instance falls back to its template's behaviour. */
export function behaviourOf(unit: string): ServiceBehaviour | undefined {
  const known = table.get(unit);
  if (known) return known;
  const at = unit.indexOf('@');
  return at < 0 ? undefined : table.get(`${unit.slice(0, at)}@${unit.slice(unit.lastIndexOf('.'))}`);
}

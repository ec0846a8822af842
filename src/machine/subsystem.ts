import type { Machine } from '../world/machine';
import type { JobResult } from '../world/unit';
import type { World } from '../world/world';

type Hook = (world: World, machine: Machine) => void;

/**
 * Starts or stops a unit. Returns undefined for immediate success, after which systemd sets the unit's state. Otherwise
 * returns the job's result and must set that state itself.
 */
type UnitAction = (world: World, machine: Machine, unit: string) => JobResult | 'running' | undefined;

/**
 * Hooks through which a higher layer extends the kernel and systemd. They modify the world that they are given.
 *
 * Use it for what belongs to no single service. The machine layer can't import the layers above it, so it calls them
 * through these hooks.
 */
export interface Subsystem {
  /** Called at boot, before systemd starts its first unit. */
  readonly boot?: Hook;
  /** Called when systemd reloads its configuration. */
  readonly reload?: Hook;
  /** Called when a clean shutdown begins. */
  readonly shutdown?: Hook;
  /** Called when a clean shutdown has stopped all units. */
  readonly halt?: Hook;
  /** Called when a machine is about to lose its memory without having shut down. */
  readonly powerCut?: Hook;
  /** Called after a process has changed these paths of a cluster file system. */
  readonly clusterChange?: (world: World, machine: Machine, device: string, paths: readonly string[]) => void;
  /** Called after a kernel panic. `before` is the machine's state just before the panic. */
  readonly crashed?: (world: World, machine: Machine, before: Machine) => void;
  /** The start and stop actions of additional systemd unit types, such as `mount`. */
  readonly unitTypes?: Readonly<Record<string, { readonly start: UnitAction; readonly stop: UnitAction }>>;
}

const joined: (Subsystem & { readonly family: string })[] = [];

/** The registered subsystems, sorted by family name so that the loading order does not matter. */
export const subsystems: readonly Subsystem[] = joined;

export function registerSubsystem(family: string, subsystem: Subsystem): void {
  joined.push({ ...subsystem, family });
  joined.sort((a, b) => (a.family < b.family ? -1 : 1));
}

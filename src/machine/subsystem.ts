import type { Machine } from '../world/machine';
import type { JobResult } from '../world/unit';
import type { World } from '../world/world';

type Hook = (world: World, machine: Machine) => void;

/** Undefined: it was done at once, and the unit's state follows. Else the job's result, with the state as the action has left it. */
type UnitAction = (world: World, machine: Machine, unit: string) => JobResult | 'running' | undefined;

/** A part of the kernel and of systemd that a layer above supplies. All functions change the draft they are given. */
export interface Subsystem {
  /** Before systemd starts its first unit. */
  readonly boot?: Hook;
  /** systemd reads its configuration again. */
  readonly reload?: Hook;
  /** A clean shutdown begins. */
  readonly shutdown?: Hook;
  /** It has stopped all units. */
  readonly halt?: Hook;
  /** The kernel has panicked. `before` is the machine as it was until then. */
  readonly crashed?: (world: World, machine: Machine, before: Machine) => void;
  /** How units of further types start and stop, e.g. `mount`. */
  readonly unitTypes?: Readonly<Record<string, { readonly start: UnitAction; readonly stop: UnitAction }>>;
}

const joined: (Subsystem & { readonly family: string })[] = [];

/** In the order of their families' names, whichever was loaded first. */
export const subsystems: readonly Subsystem[] = joined;

export function registerSubsystem(family: string, subsystem: Subsystem): void {
  joined.push({ ...subsystem, family });
  joined.sort((a, b) => (a.family < b.family ? -1 : 1));
}

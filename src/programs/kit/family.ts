import type { AgentTable } from '../../agents/table';
import type { EventHandlers } from '../../kernel/events';
import type { Reaction } from '../../kernel/kernel';
import { entryOf } from '../../kernel/records';
import type { DaemonBehaviour } from '../../machine/daemon';
import type { Package } from '../../machine/packages/package';
import type { ServiceTable } from '../../machine/service';
import type { Subsystem } from '../../machine/subsystem';
import type { ServiceClient } from '../../network/clients';
import type { ResponderTable } from '../../network/http';
import type { CompletionTable } from '../../shell/completion';
import type { ProgramTable } from '../../shell/process';
import type { FilesystemTable } from '../../storage/drivers';
import type { BlockDriverTable } from '../../storage/io';
import type { MounterTable } from '../../storage/mount';
import type { Machine } from '../../world/machine';

/**
 * Everything a family of programs adds to the simulation. A family is a folder `src/programs/GROUP/NAME` whose
 * `manifest.ts` exports this as `manifest`; it needs no other registration.
 *
 * Code behind a `load` function is fetched on first use. Simulated time is paused while it loads.
 */
export interface Manifest {
  /** Packages that the family adds to the dnf repositories. */
  readonly packages?: () => Promise<{ readonly packages: readonly Package[] }>;
  /** Programs, keyed by the `program` field of the packages' files. */
  readonly programs?: ProgramTable;
  /** Tab completion for the commands' arguments, keyed by command name. */
  readonly completions?: CompletionTable;
  /** Daemons, drivers and event handlers. Each entry loads once one of its packages is installed on any machine. */
  readonly services?: readonly ServiceEntry[];
}

export interface ServiceEntry {
  /** The packages that trigger loading. If empty, the entry loads at the first command, boot or attached disk. */
  readonly packages: readonly string[];
  /** Decides in place of `packages`, where those are also on machines that don't need the code. */
  readonly isNeededOn?: (machine: Machine) => boolean;
  readonly load: () => Promise<{ readonly services: Services }>;
}

/**
 * Code that runs without a command being typed. Daemons of a fresh installation are needed from the start, so their
 * family exports them as `services` from a file `boot.ts`, which is not loaded lazily.
 */
export interface Services {
  /** Main processes of systemd units, keyed by unit name. */
  readonly units?: ServiceTable;
  readonly handlers?: EventHandlers;
  /** Servers that run without a unit of their own. */
  readonly daemons?: Readonly<Record<string, DaemonBehaviour>>;
  /** HTTP request handlers, keyed by the name of the listening process. */
  readonly responders?: ResponderTable;
  /** How the judge and the stress test use the family's servers. */
  readonly clients?: readonly ServiceClient[];
  readonly agents?: AgentTable;
  readonly blockDrivers?: BlockDriverTable;
  readonly filesystems?: FilesystemTable;
  readonly mounters?: MounterTable;
  readonly subsystem?: Subsystem;
  /** Functions that the kernel calls after each change to the world. */
  readonly reactions?: readonly Reaction[];
}

/**
 * Declares programs or completers that load in one chunk. `names` is separated by spaces, and `load` returns the table
 * that contains them. Loading an entry that is missing from the table throws.
 */
export function lazyGroup<Entry extends (...args: never[]) => unknown, Args extends unknown[] = []>(
  names: string,
  load: () => Promise<Readonly<Record<string, Entry | { readonly load: (...args: Args) => Promise<Entry> }>>>,
): Readonly<Record<string, { readonly load: (...args: Args) => Promise<Entry> }>> {
  const loadEntry = async (name: string, args: Args): Promise<Entry> => {
    const entry = entryOf(await load(), name);
    if (entry === undefined) throw new Error(`${name} isn't in the table that it is said to come from`);
    return typeof entry === 'function' ? entry : entry.load(...args);
  };
  return Object.fromEntries(names.split(' ').map((name) => [name, { load: (...args: Args) => loadEntry(name, args) }]));
}

import type { AgentTable } from '../../agents/table';
import type { EventHandlers } from '../../kernel/events';
import type { Reaction } from '../../kernel/kernel';
import type { DaemonBehaviour } from '../../machine/daemon';
import type { Package } from '../../machine/packages/package';
import type { ServiceTable } from '../../machine/service';
import type { Subsystem } from '../../machine/subsystem';
import type { ResponderTable } from '../../network/http';
import type { CompletionTable } from '../../shell/completion';
import type { ProgramTable } from '../../shell/process';
import type { FilesystemTable } from '../../storage/drivers';
import type { BlockDriverTable } from '../../storage/io';
import type { MounterTable } from '../../storage/mount';

/**
 * What a family of programs brings into the simulation. A family is a folder beside this one whose `manifest.ts` exports
 * one of these as `manifest`; nothing else lists it. Everything behind a `load` comes when it is first needed: simulated
 * time stands still meanwhile, and no start of the page waits for it.
 */
export interface Manifest {
  /** The packages that dnf finds. */
  readonly packages?: () => Promise<{ readonly packages: readonly Package[] }>;
  /** Programs by the keys that the packages' files name. */
  readonly programs?: ProgramTable;
  /** What Tab knows of commands' arguments. */
  readonly completions?: CompletionTable;
  /** What runs without being typed, for worlds in which one of these packages is installed somewhere. */
  readonly services?: readonly ServiceEntry[];
}

export interface ServiceEntry {
  /** None: every machine has it, and needs it from the first command, boot or disk on. */
  readonly packages: readonly string[];
  readonly load: () => Promise<{ readonly services: Services }>;
}

/**
 * What runs on machines by itself. The daemons of a fresh installation are there from the beginning: their family exports
 * them as `services` from a file `boot.ts`.
 */
export interface Services {
  /** Main processes of systemd's units. */
  readonly units?: ServiceTable;
  readonly handlers?: EventHandlers;
  /** Servers that run without a unit of their own. */
  readonly daemons?: Readonly<Record<string, DaemonBehaviour>>;
  /** Who answers HTTP requests, by the name of the listening process. */
  readonly responders?: ResponderTable;
  readonly agents?: AgentTable;
  readonly blockDrivers?: BlockDriverTable;
  readonly filesystems?: FilesystemTable;
  readonly mounters?: MounterTable;
  readonly subsystem?: Subsystem;
  /** What follows at once from changes that others make. */
  readonly reactions?: readonly Reaction[];
}

/** Entries that come together: their names, and how to load the table that has them. */
export function lazyGroup<Entry extends (...args: never[]) => unknown>(
  names: string,
  load: () => Promise<Readonly<Record<string, Entry | { readonly load: () => Promise<Entry> }>>>,
): Readonly<Record<string, { readonly load: () => Promise<Entry> }>> {
  const entryOf = async (name: string): Promise<Entry> => {
    const entry = (await load())[name];
    if (entry === undefined) throw new Error(`${name} isn't in the table that it is said to come from`);
    return typeof entry === 'function' ? entry : entry.load();
  };
  return Object.fromEntries(names.split(' ').map((name) => [name, { load: () => entryOf(name) }]));
}

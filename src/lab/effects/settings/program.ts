import { peekInode } from '../../../machine/files';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Entries } from '../../grading/state/entries';
import type { Reading } from '../fact';
import { paired, stored } from '../readings';
import type { Source } from '../sources/source';

export type Settings = Iterable<readonly [name: string, value: string]>;

/** A program's configuration, as its own parser reads it. */
export interface Program {
  readonly name: string;
  readonly paths: readonly string[];
  /** `written` lists all that the program takes from its files. */
  readonly isComplete?: boolean;
  /** What `written` throws for a configuration that the program refuses. */
  readonly error?: abstract new (
    ...args: never[]
  ) => Error;
  written(machine: Machine, world: World): Settings;
  /** What it passes over, each with its complaint if it makes one. */
  ignored?(machine: Machine): Settings;
  /** The running daemon's copy of its configuration, if there is one. */
  memory?(machine: Machine): unknown;
  /** The settings in `memory`. */
  loaded?(machine: Machine): Settings;
}

/** For parsers that return their errors, or keep the place apart from the message. */
export class InvalidConfig extends Error {}

/** The leaves of a parsed configuration, by their paths. */
export function* flattened(value: unknown, path = ''): Settings {
  if (value === null || value === undefined) return;

  const isWordList = Array.isArray(value) && value.every((item) => typeof item !== 'object');
  if (isWordList || typeof value !== 'object') {
    yield [path, [value].flat().join(' ')];
    return;
  }

  for (const [name, inner] of value instanceof Map ? value : Object.entries(value))
    yield* flattened(inner, path ? `${path}/${name}` : name);
}

/** A setting that is given several times has all of its values. */
function* entriesOf({ name: program }: Program, settings: Settings): Entries {
  for (const [name, alike] of Map.groupBy([...settings], ([each]) => each))
    yield [`setting ${program} ${name}`, alike.map(([, value]) => value).join(', ') || false];
}

function read(program: Program, machine: Machine, world: World): Reading[] {
  if (!program.paths.some((path) => peekInode(machine, path))) return [];
  const loaded =
    program.loaded && program.memory?.(machine) ? [...entriesOf(program, program.loaded(machine))] : undefined;

  try {
    const written = [...entriesOf(program, program.written(machine, world))];
    const ignored = [...(program.ignored?.(machine) ?? [])].map(([name, why]) =>
      stored(`ignored ${program.name} ${name}`, why || true),
    );
    return [...ignored, ...paired(loaded ?? written, written)];
  } catch (error) {
    if (!program.error || !(error instanceof program.error)) throw error;

    // HAProxy puts its process id into each line.
    const message = error.message
      .replace(/\[\w+\] +\(\d+\) : /g, '')
      .replace(/\s+/g, ' ')
      .trim();
    return [stored(`syntax ${program.name}`, message), ...paired(loaded ?? [], [])];
  }
}

export const settingsSource = (program: Program): Source => ({
  topics: ['setting', 'syntax', 'ignored'],
  paths: program.paths,
  reader: program.isComplete ? program.name : undefined,
  inputs: (machine) => [program.memory?.(machine)],
  read: (machine, world) => read(program, machine, world),
});

import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { assign } from '../../../servers/lio/settings';
import { LioError } from '../../../servers/lio/state';
import type { Lio, Settings } from '../../../world/lio';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Console } from './console';
import type { Preferences } from './preferences';

/** What the tree shows and its commands work on: drafts while a command runs. */
export interface Context {
  readonly world: World;
  readonly machine: Machine;
  readonly lio: Lio;
  readonly preferences: Preferences;
  readonly out: Console;
  /** The absolute path of a file that was named. */
  absolute(path: string): string;
}

/** An object in targetcli's tree. */
export interface Node {
  readonly name: string;
  readonly summary?: string;
  /** The summary is green, or red; absent: neither. */
  readonly healthy?: boolean | undefined;
  readonly children?: () => readonly Node[];
  /** Those besides the ones that every object has. */
  readonly commands?: Readonly<Record<string, Command>>;
  /** What `get` and `set` reach, besides `global`. */
  readonly groups?: Readonly<Record<string, Group>>;
}

export type Arguments = Readonly<Partial<Record<string, string>>>;

export interface Command {
  /** As `help` shows them: `name [size]`. */
  readonly parameters?: string;
  readonly help: string;
  /** What Tab offers for a parameter. */
  readonly values?: Readonly<Record<string, () => readonly string[]>>;
  /** Throws LioError. May give the path, from its object on, of what it has made. */
  run(given: Arguments, further: readonly string[]): string | void;
}

export interface Group {
  readonly defaults: Readonly<Settings>;
  readonly changed: Settings;
  /** Throws LioError. */
  set(name: string, value: string): void;
}

/** Settings of the kernel. */
export function kernelGroup(kind: 'attribute' | 'parameter', defaults: Readonly<Settings>, changed: Settings): Group {
  return {
    defaults,
    changed,
    set(name, value) {
      if (name === 'block_size' && /^(1024|2048|4096)$/.test(value))
        throw new LioError(notSimulated(`block_size=${value}`, 'block_size=512'));
      if (!assign(changed, defaults, name, value))
        throw new LioError(`Cannot set ${kind} ${name}: [Errno 22] Invalid argument`);
    },
  };
}

export function truth(word: string | undefined, otherwise: boolean): boolean {
  if (!word) return otherwise;
  if (!/^(true|false|1|0)$/i.test(word)) throw new LioError(`Syntax error, '${word}' is not true|false.`);
  return /^[t1]/i.test(word);
}

export function integer(word: string, complaint = `Syntax error, '${word}' is not a NUMBER.`): number {
  if (!/^[-+]?\d{1,15}$/.test(word)) throw new LioError(complaint);
  return Number(word);
}

/** The command that tells an object's plain facts, as saveconfig has them. */
export function infoCommand({ out }: Context, facts: () => object, after: readonly string[] = []): Command {
  return {
    help: 'Shows the facts of this object.',
    run() {
      for (const [name, value] of Object.entries(facts()).sort()) {
        if (typeof value !== 'object')
          out.info(`${name}: ${value === true ? 'True' : value === false ? 'False' : value}`);
      }
      for (const line of after) out.info(line);
    },
  };
}

/** The objects from the root down to one. */
export type Trail = readonly Node[];

export const pathOf = (trail: Trail): string =>
  `/${trail
    .slice(1)
    .map(({ name }) => name)
    .join('/')}`;
export const endOf = (trail: Trail): Node => trail.at(-1) as Node;

/** Follows a path as far as it leads. `missing`: the name at which it ends. */
export function follow(from: Trail, path: string): { trail: Trail; missing?: string } {
  const trail = path.startsWith('/') ? from.slice(0, 1) : [...from];
  for (const name of path.split('/')) {
    if (name === '..' && trail.length > 1) trail.pop();
    if (/^\.{0,2}$/.test(name)) continue;
    const child = endOf(trail)
      .children?.()
      .find((each) => each.name === name);
    if (!child) return { trail, missing: name };
    trail.push(child);
  }
  return { trail };
}

/** The object of a path or of an `@bookmark`. Throws LioError. */
export function walk({ preferences: { bookmarks } }: Context, from: Trail, path: string): Trail {
  const mark = path.startsWith('@') ? path.slice(1) : undefined;
  if (mark !== undefined && !Object.hasOwn(bookmarks, mark)) throw new LioError(`No such bookmark ${mark}`);
  const { trail, missing } = follow(from, mark === undefined ? path : (entryOf(bookmarks, mark) as string));
  if (missing !== undefined) throw new LioError(`No such path ${pathOf([...trail, { name: missing }])}`);
  return trail;
}

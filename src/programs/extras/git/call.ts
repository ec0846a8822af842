import { type ChangeOptions, makeDirectory, parentPath, peekInode, readFile, writeFile } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import { getopt } from '../../kit/dialects';
import { refuse } from '../../kit/errors';
import { type Dialect, type Option, type ParsedArgs, readOptions } from '../../kit/options';

/** One run of git. It is one transaction, so a command that is refused has changed nothing. */
export interface Call {
  readonly process: Process;
  readonly machine: Machine;
  readonly change: ChangeOptions;
  readonly cwd: string;
  /** Of `-c NAME=VALUE`. */
  readonly settings: readonly string[];
  /** What was written in the editor; null: none was opened yet. */
  readonly edited: string | null;
  say(text: string): void;
  warn(text: string): void;
}

/** Asks for the command to be run again, when its message has been edited. */
export class NeedsEditor extends Error {
  constructor(
    readonly path: string,
    readonly draft: string,
  ) {
    super('a message is needed');
  }
}

export const dialect: Dialect = {
  ...getopt,
  status: 129,
  complaint: (_program, said, usage) => `error: ${said}\n${usage}`,
  say: ({ kind, option }) => {
    const named = `${option.startsWith('--') ? 'option' : 'switch'} \`${option.replace(/^-+/, '')}'`;
    if (kind === 'missing') return `${named} requires a value`;
    return kind === 'unwanted' ? `${named} takes no value` : `unknown ${named}`;
  },
};

export type Command = (call: Call, words: readonly string[]) => number;

export function command<K extends string>(
  options: readonly Option<K>[],
  run: (call: Call, given: ParsedArgs<K>) => number | void,
): Command {
  return (call, words) => run(call, readOptions(words, options, dialect)) ?? 0;
}

export function fatal(message: string): never {
  refuse(`fatal: ${message}`, 128);
}

/** Undefined where there is no such file. */
export function load({ machine, change }: Call, path: string): string | undefined {
  return peekInode(machine, path)?.kind === 'file' ? readFile(machine, path, change.as) : undefined;
}

export function store({ machine, change }: Call, path: string, text: string, mode = 0o666): void {
  makeDirectory(machine, parentPath(path), { ...change, parents: true });
  writeFile(machine, path, text, { ...change, mode: mode & ~(change.umask ?? 0) });
}

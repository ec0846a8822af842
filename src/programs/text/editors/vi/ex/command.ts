import type { Session } from '../session';
import type { Range } from './range';

/** A command of the `:` line as it was typed. */
export interface ExCall {
  readonly name: string;
  /** With a `!`. */
  readonly force: boolean;
  readonly range: Range;
  /** What stands behind it, without spaces before. */
  readonly args: string;
  readonly session: Session;
}

export interface ExCommand {
  run(call: ExCall): Promise<void> | void;
  /** Whether it takes a range; one that doesn't refuses it. */
  readonly ranged?: boolean;
  readonly bang?: boolean;
  /** Without it, anything behind the command is refused. */
  readonly args?: boolean;
  /** `|` belongs to its arguments. */
  readonly takesBar?: boolean;
}

/** Commands by their names, with the part that may be left out in brackets: `w[rite]`. */
export type ExTable = Readonly<Record<string, ExCommand>>;

/** The command that a typed word is short for. */
export function findCommand(table: ExTable, word: string): { name: string; command: ExCommand } | null {
  for (const [synopsis, command] of Object.entries(table)) {
    const [, start = '', rest = ''] = /^([^[]+)(?:\[(\w+)\])?$/.exec(synopsis) ?? [];
    if (word.startsWith(start) && (start + rest).startsWith(word)) return { name: start + rest, command };
  }
  return null;
}

/** An exercise in the form in which it is played and printed. */
import type { NodeRole } from '../../lab/format/text-notation';
import type { WriteMode } from '../explicit/model';

/** A stretch of an exercise. */
export interface Part {
  readonly kind: 'prose' | 'code';
  /** The line of the file at which `lines` begin, from 1. */
  readonly line: number;
  /** Of code: without its fences and indentation. */
  readonly lines: readonly string[];
  /** What follows the opening fence. */
  readonly info: string;
}

export interface Edit {
  readonly path: string;
  readonly lines: readonly string[];
  readonly write?: WriteMode;
  /** The author shows only a part of the file. */
  readonly isExcerpt?: boolean;
}

/** Commands that share one of these are typed at one terminal. */
export interface Role {
  readonly name: NodeRole;
}

export interface Placement {
  readonly machines: readonly string[];
  /** The nodes that may be meant, if the one in `machines` is a guess at which has the service or still runs. */
  readonly candidates?: readonly string[];
  /** The candidate that has this role when the command's turn comes is meant. */
  readonly role?: Role;
}

export interface Command extends Placement {
  readonly command: string;
  readonly line: number;
  readonly user?: string;
  /** Root may not stand in for `user`. */
  readonly needsUser?: boolean;
  readonly comments: readonly string[];
  readonly input: readonly string[];
  /** Where each line of the input is, if output lies between them. */
  readonly inputLines?: number[];
  readonly output: readonly string[];
  readonly mayFail?: boolean;
  readonly mustFail?: boolean;
  readonly isTask?: boolean;
  /** What is written into a file, instead of running the command. */
  readonly file?: Edit;
  /** It only opens the editor for a later step's text. */
  readonly opensEditor?: boolean;
}

export interface Passage {
  readonly part: Part;
  readonly commands: readonly Command[];
  /** The lab's text leaves it out. */
  readonly isHidden?: boolean;
}

export const SHELL = /^(sh|bash|zsh|shell|shell-?session|console|terminal)\b/i;

/** The file that a command opens in an editor. */
export const editedFile = (command: string): string | undefined =>
  /^(?:sudo (?:-u \S+ )?)?(?:(?:vim?|nano|emacs|gedit|mcedit|sudoedit)(?: [+-]\w+)* +|cat >>? ?)([^\s<]+)(?: +#.*)?$/.exec(
    command,
  )?.[1];

/** The machine that a command logs in to, null if it logs out, and otherwise undefined. */
export const loginOf = (command: string): string | null | undefined =>
  /^(exit|logout)$/.test(command) ? null : /^ssh (?:-\S+ )*(?:[\w.-]+@)?([\w.-]+)$/.exec(command)?.[1];

import { peekInode } from '../machine/files';
import type { Machine } from '../world/machine';
import { escapePattern, patternRegExp } from './bash/pattern';

export interface FnmatchOptions {
  readonly ignoreCase?: boolean;
  /** Brackets stand for themselves, as in the host patterns of OpenSSH. */
  readonly plainBrackets?: boolean;
}

const SPECIAL = /[*?[\\]/;

/** Whether a wildcard pattern matches a whole text, as the C library's function of this name has it. */
export function fnmatch(pattern: string, text: string, options: FnmatchOptions = {}): boolean {
  const { ignoreCase, plainBrackets } = options;
  if (!ignoreCase && !SPECIAL.test(pattern)) return pattern === text;

  const source = plainBrackets ? pattern.replace(/[[\]\\]/g, escapePattern) : pattern;
  return patternRegExp(source, { extended: false, ignoreCase: ignoreCase ?? false }).test(text);
}

/** Paths whose last part matches that of a pattern, sorted. Hidden ones only where the pattern begins with a dot. */
export function globFiles(machine: Machine, pattern: string): string[] {
  const at = pattern.lastIndexOf('/');
  const [folder, last] = [pattern.slice(0, at), pattern.slice(at + 1)];
  const directory = peekInode(machine, folder || '/');
  if (directory?.kind !== 'directory') return [];
  return Object.keys(directory.entries)
    .filter((name) => (!name.startsWith('.') || last.startsWith('.')) && fnmatch(last, name))
    .sort()
    .map((name) => `${folder}/${name}`);
}

/** Finds the pcs commands in a command line, and rewrites them from one release's syntax to another's. */
import { readCommandLine } from '../../../../shell/bash/command-line';
import { BoundedRegExp } from '../../../../text/regex/bounded-regexp';
import type { Translated } from '../../../../text/translated';

/**
 * Rules work on a *call*: `pcs` and its arguments as they were typed, with single spaces between them and without `-f FILE`.
 * A space inside an argument is `INNER_SPACE`, so that `\S+` matches exactly one argument.
 */
export interface SyntaxRule {
  readonly pattern: RegExp;
  /**
   * The new call, or a replacement for what `pattern` matched. It must do the same, and fail when the original would.
   * Absent, or returning null, if the other release has no such equivalent. `mayChain` is false where a further command
   * could not reach the running cluster: with `-f` or `sudo`.
   */
  readonly rewrite?: string | ((call: string, mayChain: boolean) => string | null);
}

/** Syntax that another release accepts and the one in use refuses, often in the words for a typing mistake. */
export interface ForeignSyntax extends SyntaxRule {
  /** As it is typed, so that it needs no translation. */
  readonly syntax: string;
  /** The release that added it. Without this, `removedIn` and `lastIn`, it is newer than both tool sets. */
  readonly addedIn?: string;
  readonly removedIn?: string;
  /** The release that old guides have it from, if neither tool set has it. */
  readonly lastIn?: string;
  /** It works on a machine that has installed pcs 0.11.7. */
  readonly isInUpdate?: true;
  /** The nearest command where there is no equivalent. It is named, but never offered as a line to type. */
  readonly related?: string;
  /** What the rewritten call has to leave out. */
  readonly caveat?: Translated;
  /** The error that identifies the syntax where the call alone can't, as with the id of a fence device. */
  readonly error?: RegExp;
}

export const isRemoved = ({ removedIn, lastIn }: ForeignSyntax): boolean => (removedIn ?? lastIn) !== undefined;

export const INNER_SPACE = '␣';

/** A pattern that ends with a whole argument. */
export const wholeWords = (pattern: RegExp): RegExp => new BoundedRegExp(`(?:${pattern.source})(?= |$)`);

/** An argument's value, if it is written without escapes. */
export const unquoted = (word: string): string => word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2');

export function callOf(words: readonly string[]): string {
  const withoutFile = words.filter((word, at) => word !== '-f' && words[at - 1] !== '-f');
  return withoutFile.map((word) => word.replace(/\s/g, INNER_SPACE)).join(' ');
}

/** The command that results from every matching rule in turn. Null if one of them has no equivalent. */
export function rewriteCommand(words: readonly string[], rules: readonly SyntaxRule[], hasSudo = false): string | null {
  const mayChain = !hasSudo && !words.includes('-f');
  let call = callOf(words);
  for (const { pattern, rewrite } of rules) {
    if (!pattern.test(call)) continue;
    const rewritten =
      typeof rewrite === 'string' ? call.replace(pattern, rewrite) : (rewrite?.(call, mayChain) ?? null);
    if (rewritten === null) return null;
    call = rewritten;
  }
  const file = words.includes('-f') ? `-f ${words[words.indexOf('-f') + 1]} ` : '';
  return call.replace(/(?<=^|&& )pcs /g, () => `pcs ${file}`).replaceAll(INNER_SPACE, ' ');
}

/** The pcs commands of a line that match a rule, from left to right, each with its first rule. */
export function matchesIn<Rule extends SyntaxRule>(line: string, rules: readonly Rule[]) {
  return readCommandLine(line).commands.flatMap((command) => {
    const all = command.map(({ text }) => text);
    const start = all[0] === 'sudo' ? Math.max(0, all.indexOf('pcs')) : 0;
    const [sudo, words] = [all.slice(0, start), all.slice(start)];
    const call = callOf(words);
    const rule =
      words[0] === 'pcs' && !/ (-h|--help)( |$)/.test(call) && rules.find(({ pattern }) => pattern.test(call));
    return rule ? [{ rule, sudo, words, from: command[start]?.pos ?? 0, to: command.at(-1)?.end ?? 0 }] : [];
  });
}

/** Rewrites each pcs command of a line. The rest of the line stays as it is, and so does a command without an equivalent. */
export function rewriteLine(line: string, rules: readonly SyntaxRule[]): string {
  let result = line;
  // From the right, so that the positions of the remaining commands stay valid.
  for (const { sudo, words, from, to } of matchesIn(line, rules).sort((a, b) => b.from - a.from)) {
    const command = rewriteCommand(words, rules, sudo.length > 0);
    const [before, after] = [result.slice(0, from), result.slice(to)];
    // A redirection among the words, or the rest of a nested command, would be lost.
    const isPlain = line.slice(from, to).replace(/\s|\\\n/g, '') === words.join('').replace(/\s|\\\n/g, '');
    // `sudo` would apply only to the first of several commands.
    if (command === null || !isPlain || (sudo.length > 0 && command.includes(' && '))) continue;
    // A pipe, a redirection or `!` has to apply to all commands that replace the one.
    const needsBraces = command.includes(' && ') && (/^ *(\d?[<>]|&>|\|(?!\|))/.test(after) || /[!|] *$/.test(before));
    result = before + (needsBraces ? `{ ${command}; }` : command) + after;
  }
  return result;
}

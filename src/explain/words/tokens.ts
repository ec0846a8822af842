/** Commands are compared word by word, and saved files line by line. */
import { distance } from 'fastest-levenshtein';
import { saveOf } from '../work/saves';

export interface Token {
  readonly text: string;
  readonly pos: number;
  readonly end: number;
  /** The same for spellings that mean the same. */
  readonly key: string;
}

const tokenOf = (match: RegExpExecArray, key: string, offset = 0): Token => ({
  text: match[0],
  pos: offset + match.index,
  end: offset + match.index + match[0].length,
  key,
});

export function wordsOf(command: string): Token[] {
  const isTargetPath = (at: number) => at === 1 && command.startsWith('targetcli ');
  return [...command.matchAll(/\S+/g)].map((match, at) => {
    const key = match[0]
      .replace(/^yum$/, 'dnf')
      .replace(/['"]/g, '')
      .replace(/^ocf:heartbeat:|(?<=.)\/$/g, '');
    return tokenOf(match, isTargetPath(at) ? key.replace(/^\//, '') : key);
  });
}

/** The lines of the file that a save writes, or else the words of the command. */
export function tokensOf(command: string): Token[] {
  const save = saveOf(command);
  if (!save) return wordsOf(command);
  const offset = command.indexOf('\n') + 1;
  return [...save.content.matchAll(/\S(.*\S)?/g)].map((match) =>
    tokenOf(match, match[0].replace(/\s+/g, ' ').replace(/ ?= ?/, '='), offset),
  );
}

const TYPO_LENGTH_MAX = 300;

/** Whether one text could be a slip of the finger for the other. */
export function isTypo(one: string, other: string): boolean {
  const length = Math.min(one.length, other.length);
  const reach = length < 6 ? 1 : 2;
  if (one === other || Math.abs(one.length - other.length) > reach || length > TYPO_LENGTH_MAX) return false;
  return distance(one, other) <= reach;
}

/** The name of a setting, as in `name=value` or a file's `name value`. */
export const settingOf = ({ key }: Token): string | undefined => /^#? ?([\w.-]+)[= ]/.exec(key)?.[1];

const SUBCOMMANDS: ReadonlyMap<string, number> = new Map([
  ['pcs', 2],
  ['crm', 2],
  ['systemctl', 1],
  ['dnf', 1],
  ['lab', 1],
  ['virsh', 1],
  ['drbdadm', 1],
  ['nmcli', 2],
]);

/** The program that does a command's work, with its subcommand: `pcs resource create`, or `passwd` after `echo |`. */
export function verbOf(command: string): string {
  const [name = '', ...rest] = command.replace(/^(sudo |(echo|printf|yes) [^|\n]*\| *)+/, '').split(/\s+/);
  const program = name === 'yum' ? 'dnf' : name;
  const subcommands = rest.filter((word) => !/^[-<]/.test(word)).slice(0, SUBCOMMANDS.get(program) ?? 0);
  return [program, ...subcommands].join(' ');
}

/** The absolute paths in the first line of a command, except those of devices. */
export const pathsIn = (command: string): string[] =>
  (command.split('\n', 1)[0] as string).match(/(?<=^|[\s>'"])\/(?!dev\/)[\w.@-]+(?:\/[\w.@-]+)+(?=$|[\s<'"])/g) ?? [];

/** The file to which a command gives a text, in place of what it had. */
export const overwrittenBy = (command: string): string | undefined =>
  /^(?:echo|printf|cat)\b.*(?:[^>\d]>|\btee )\s*(\/(?!dev\/)[\w.@/-]+)/.exec(command)?.[1];

/** The names, addresses and values in a text. */
export const namesIn = (text: string): string[] => text.match(/\w(?:[\w.-]*\w)?/g) ?? [];

/** Whether a text has a value that isn't part of a longer name or address. */
export const hasValue = (text: string, value: string): boolean =>
  new RegExp(`(?<![\\w.-])${RegExp.escape(value)}(?!\\w|\\.\\w|-(?!clone))`).test(text);

/** Replaces a name wherever it isn't part of a longer one. */
export const renamed = (text: string, from: string, to: string): string =>
  text.replace(new RegExp(`(?<![\\w-])${RegExp.escape(from)}(?!\\w|-(?!clone))`, 'g'), () => to);

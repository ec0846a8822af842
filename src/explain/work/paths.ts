/** Lines are compared and named by their files, however the student has spelled the paths. */
import { normalizePath } from '../../machine/files';
import type { Line } from './line';

const HOME = '/root';
const WORD = /(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"<>|;&])+|[<>|;&]+/gs;
const RELATIVE_PATH = /^(?!\d+$)(~\/|[\w.])[\w./@-]*$/;

/** Where the files begin among a program's operands. A negative position counts from the end. */
const FIRST_FILE: readonly (readonly [program: RegExp, position: number])[] = [
  [/^(cp|mv|rm|mkdir|touch|tee)$/, 0],
  [/^(chmod|chown|chgrp|sed)$/, 1],
  [/^(install|scp)$/, -2],
];

function filesAmong(words: readonly RegExpExecArray[]): RegExpExecArray[] {
  return words.flatMap((word, at) => {
    const previous = words[at - 1]?.[0] ?? '|';
    if (/^>>?$/.test(previous)) return [word];

    const first = FIRST_FILE.find(([program]) => program.test(word[0]))?.[1];
    if (first === undefined || !/^(\||sudo)$/.test(previous)) return [];

    const end = words.findIndex(([text], index) => index > at && /^[<>|;&]/.test(text));
    const rest = words.slice(at + 1, end < 0 ? undefined : end);
    const operands = rest.filter(([text]) => !text.startsWith('-')).slice(first);
    return operands.filter((operand) => words[words.indexOf(operand) - 1]?.[0] !== '-e');
  });
}

function directoryOf({ setup = [], via, user, command }: Line): string | undefined {
  if (user !== 'root' || /\bcd\b|\$\(|\(\(|\[\[/.test(command.replace(/'[^']*'|"[^"]*"/g, ''))) return undefined;

  const change = setup.findLast((each) => each.startsWith('cd '));
  return via || change === undefined ? HOME : /^cd (\/\S*)$/.exec(change)?.[1];
}

export function withAbsolutePaths(line: Line): Line {
  const directory = directoryOf(line);
  if (directory === undefined) return line;

  const words = [...line.command.replace(/(<<.*)\n[\s\S]*/, '$1').matchAll(WORD)];
  const files = filesAmong(words).filter(([text]) => RELATIVE_PATH.test(text));
  if (files.length === 0) return line;

  let { command } = line;
  for (const { 0: text, index } of files.toReversed()) {
    const path = normalizePath(text.replace(/^~/, HOME), directory);
    // cp copies only the content of a directory that ends in a dot.
    const ending = /(^|\/)\.$/.test(text) ? '/.' : '';
    command = command.slice(0, index) + path + ending + command.slice(index + text.length);
  }
  return { ...line, command, spelling: { typed: line.command, of: command } };
}

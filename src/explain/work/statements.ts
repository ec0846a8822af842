/** Splits what was entered into single commands, so that each can be changed by itself. What splitting could alter stays whole. */

import type { For, Statement } from 'unbash';
import { expandBraces } from '../../shell/bash/brace';
import { parseSource } from '../../shell/bash/syntax';
import type { Line } from './line';
import { withAbsolutePaths } from './paths';

/** Commands that affect the rest of their line. */
const SHARES_STATE =
  /(^|[;&|({\n]|\bdo|\bthen)\s*(\w+=|\w+\(\)|(cd|set|export|umask|source|\.|exit|exec|trap|read|break|continue|wait)(\s|;|$))|\$[?!]/;
const PLAIN_WORD = /^[\w./:@,{}=-]+$/;
const IN_DIRECTORY = /^(cd \/[\w./-]*) *(;|&&)[\s\\]*([^\s\\].*)$/s;
const ITERATIONS_MAX = 16;
const SSH = /^((?:sshpass -p ?\S+ )?ssh(?: -o ?\S+| -[nqt]+)* (?:root@)?([\w.-]+)) (?!-)(.+)$/s;

export const splitLine = (line: Line, machines: readonly string[]): Line[] =>
  commandsOf(line, machines).map(withAbsolutePaths);

function commandsOf(line: Line, machines: readonly string[]): Line[] {
  if (line.keys) return [line];

  const [, change, operator, rest] = (line.via ? null : IN_DIRECTORY.exec(line.command)) ?? [];
  if (change && rest && !/\|\||\$\?/.test(rest)) {
    const inside = { ...line, command: rest, setup: [...(line.setup ?? []), change] };
    if (operator === ';') return commandsOf(inside, machines);
    return [{ ...line, command: change }, ...commandsOf({ ...inside, pause: 0, needsPrevious: true }, machines)];
  }

  const parts = partsOf(line.command);
  if (parts.length === 1 && parts[0]?.command === line.command) return onRemote(line, machines);

  const { pause, needsPrevious, ...common } = line;
  return parts.flatMap((part, at) =>
    commandsOf({ ...common, ...part, ...(at === 0 && { pause, needsPrevious }) }, machines),
  );
}

type Part = Pick<Line, 'command' | 'needsPrevious'>;

function partsOf(command: string): Part[] {
  const { script, problem } = parseSource(command);
  const statements = script.commands;
  const isWhole =
    problem !== null ||
    statements.length === 0 ||
    statements.some(({ background }) => background) ||
    /(?<!<)<<(?!<)/.test(command) ||
    SHARES_STATE.test(command.replace(/'[^']*'|"[^"]*"/g, "''"));
  return isWhole ? [{ command }] : statements.flatMap((statement) => partsOfStatement(statement, command));
}

function partsOfStatement({ command: node }: Statement, text: string): Part[] {
  const textOf = ({ pos, end }: { pos: number; end: number }) => text.slice(pos, end).trim();
  const isChain =
    node.type === 'AndOr' &&
    node.operators.every((operator) => operator === '&&') &&
    node.commands.every(({ type }) => type === 'Command' || type === 'Pipeline');
  if (isChain)
    return node.commands.map((each, at) => ({ command: textOf(each), ...(at > 0 && { needsPrevious: true }) }));
  return (node.type === 'For' && iterationsOf(node, textOf(node.body))) || [{ command: textOf(node) }];
}

function iterationsOf({ name, wordlist = [] }: For, body: string): Part[] | undefined {
  if (!wordlist.every(({ text }) => PLAIN_WORD.test(text))) return undefined;
  const values = wordlist.flatMap(({ text }) => expandBraces(text, []));
  const variable = new RegExp(String.raw`\$(?:${name.text}\b|\{${name.text}\})`, 'g');
  const isReplaceable =
    !body.includes('\\$') &&
    ![...body.matchAll(/"[^"]*"|('[^']*')/g)].some(([, quoted]) => quoted?.match(variable)) &&
    !new RegExp(String.raw`\$(\{|\(\(.*)${name.text}\b`).test(body.replace(variable, ''));
  if (!isReplaceable || values.length === 0 || values.length > ITERATIONS_MAX) return undefined;
  return values.map((value) => ({ command: body.replace(variable, value).replace(/;$/, '') }));
}

/** A command that ssh runs elsewhere becomes a line of that machine. */
function onRemote(line: Line, machines: readonly string[]): Line[] {
  const [, ssh, host = '', argument = ''] = (line.via ? null : SSH.exec(line.command)) ?? [];
  const machine = machines.find((name) => name === host.split('.')[0]);
  const [, ...forms] = /^(?:'([^']*)'|"([^"$`\\]*)"|([\w ./:=@,-]+))$/s.exec(argument) ?? [];
  const command = forms.find((form) => form !== undefined);
  if (ssh === undefined || machine === undefined || command === undefined || line.user !== 'root') return [line];
  return commandsOf({ ...line, machine, command, via: { machine: line.machine, command: ssh } }, machines);
}

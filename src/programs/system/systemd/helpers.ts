import { logTo } from '../../../machine/log';
import { escapePath, mangleUnitName } from '../../../machine/unitfile';
import type { Process } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { priorityOf } from './priorities';

const catOptions = optionList(
  '-h, --help',
  '--version',
  '-t, --identifier=NAME',
  '-p, --priority=LEVEL',
  '--stderr-priority=LEVEL',
  '--level-prefix=BOOL',
);

/** A stream whose lines go to the journal. */
function journal(process: Process, identifier: string, priority: number) {
  let rest = '';
  return {
    isTerminal: false,
    async write(text: string) {
      const lines = (rest + text).split('\n');
      rest = lines.pop() ?? '';
      if (lines.length === 0) return;
      process.transact((world, machine) => {
        for (const message of lines) logTo(world, machine, { identifier, pid: process.pid, priority, message });
      });
    },
  };
}

/** `systemd-cat`: a command, or standard input, writes to the journal. */
export const systemdCat = program(
  {
    options: catOptions,
    order: 'first',
    answers: {
      help: 'systemd-cat [OPTIONS...] COMMAND...\n\nExecute process with stdout/stderr connected to the journal.\n',
    },
  },
  async (process, given) => {
    const level = given.value('priority') ?? 'info';
    const priority = priorityOf(level);
    if (priority === undefined) {
      await process.stderr.write('Failed to parse priority value.\n');
      return 1;
    }
    const stream = journal(process, given.value('identifier') ?? given.operands[0] ?? 'cat', priority);
    if (given.operands.length > 0) return process.run(given.operands, { stdout: stream, stderr: stream });
    for (let text = await process.stdin.read(); text !== null; text = await process.stdin.read())
      await stream.write(text);
    return 0;
  },
);

const escapeOptions = optionList(
  '-h, --help',
  '--version',
  '--suffix=SUFFIX',
  '--template=TEMPLATE',
  '--instance',
  '-u, --unescape',
  '-m, --mangle',
  '-p, --path',
);

const escaped = (text: string) =>
  text
    .replace(/[^A-Za-z0-9:_./]/g, (char) => `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`)
    .replace(/^\./, '\\x2e')
    .replace(/\//g, '-');
const unescaped = (text: string) =>
  text
    .replace(/-/g, '/')
    .replace(/\\x([0-9a-f]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));

/** `systemd-escape`: texts as parts of unit names. */
export const systemdEscape = program(
  {
    options: escapeOptions,
    answers: { help: 'systemd-escape [OPTIONS...] [NAME...]\n\nEscape strings for usage in systemd unit names.\n' },
  },
  async (process, given) => {
    if (given.operands.length === 0) {
      await process.stderr.write('Not enough arguments.\n');
      return 1;
    }
    const template = given.value('template');
    const suffix = given.value('suffix');
    const shown = given.operands.map((word) => {
      if (given.has('mangle')) return mangleUnitName(word);
      if (given.has('unescape')) return given.has('path') ? `/${unescaped(word)}` : unescaped(word);
      const text = given.has('path') ? escapePath(word) : escaped(word);
      if (template !== undefined) return template.replace('@.', `@${text}.`);
      return suffix === undefined ? text : `${text}.${suffix}`;
    });
    await process.stdout.write(`${shown.join(' ')}\n`);
    return 0;
  },
);

import { escapePath, mangleUnitName, unescapeName } from '../../../machine/unitfile';
import { refuse } from '../../kit/errors';
import { optionList, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';

const escapeOptions = optionList(
  '-h, --help',
  '--version',
  '--suffix=SUFFIX',
  '--template=TEMPLATE',
  unsimulated('--instance'),
  '-u, --unescape',
  '-m, --mangle',
  '-p, --path',
);

const escaped = (text: string) =>
  text
    .replace(/[^A-Za-z0-9:_./]/g, (char) => `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`)
    .replace(/^\./, '\\x2e')
    .replace(/\//g, '-');

/** `systemd-escape`: texts as parts of unit names. */
export const systemdEscape = program(
  {
    options: escapeOptions,
    answers: {
      version: 'systemd 252\n',
      help: 'systemd-escape [OPTIONS...] [NAME...]\n\nSpells a text or a path as a unit name must: with -p, /var/www is var-www.\n',
    },
  },
  async (process, given) => {
    if (given.operands.length === 0) refuse('Not enough arguments.');
    const template = given.value('template');
    const suffix = given.value('suffix');
    const shown = given.operands.map((word) => {
      if (given.has('mangle')) return mangleUnitName(word);
      if (given.has('unescape')) return given.has('path') ? `/${unescapeName(word)}` : unescapeName(word);
      const text = given.has('path') ? escapePath(word) : escaped(word);
      if (template !== undefined) return template.replace('@.', `@${text}.`);
      return suffix === undefined ? text : `${text}.${suffix}`;
    });
    await process.stdout.write(`${shown.join(' ')}\n`);
  },
);

import { entryOf } from '../../../kernel/records';
import { FileError, fileSize, listDirectory, lookup, stat } from '../../../machine/files';
import { inodeNumber } from '../../../machine/inode-number';
import { fnmatch } from '../../../shell/fnmatch';
import type { Process } from '../../../shell/process';
import type { Inode } from '../../../world/file';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { formatSize, gnuBinary } from '../../kit/size';
import { type Column, tableLines } from '../../kit/table';
import { plain } from '../../kit/table-styles';
import { gnu } from '../../options';
import { groupName, userName } from './accounts';
import { absolute, complain, shellQuoted } from './common';
import { shownContext } from './contexts';
import { formatDate } from './dates';
import { blocks, compareNames, linkCount, listTime, sortsByCode } from './file-listing';
import { modeString } from './modes';
import { compareVersions } from './versions';

interface Entry {
  name: string;
  path: string;
  inode: Inode;
}

/** ls. Not on a terminal: one name a line; on a terminal: columns and colours, as CentOS's alias has it. */
export const ls = program(
  gnu(
    optionList(
      'long: -l',
      '-a, --all',
      'almost: -A, --almost-all',
      '-d, --directory',
      'human: -h, --human-readable',
      '-R, --recursive',
      '-r, --reverse',
      'time: -t',
      'size: -S',
      'one: -1',
      'columns: -C',
      '-F, --classify',
      'slash: -p',
      '-i, --inode',
      'numeric: -n, --numeric-uid-gid',
      'noGroup: -G, --no-group',
      'noOwner: -g',
      'unsorted: -U',
      'versionSort: -v',
      '-L, --dereference',
      '-Z, --context',
      'blocks: -s',
      harmless('-c', '-u'),
      'across: -x',
      'commas: -m',
      'quoted: -Q, --quote-name',
      'escaped: -b, --escape',
      harmless('-N, --literal'),
      'noBackups: -B, --ignore-backups',
      'ignore: -I, --ignore=VALUE',
      '--hide=VALUE',
      'width: -w, --width=VALUE',
      harmless('-k, --kibibytes'),
      'disorder: -f',
      '--zero',
      'noGroupOwner: -o',
      '--color[=VALUE]',
      'fullTime: --full-time',
      'timeStyle: --time-style=VALUE',
      'directoriesFirst: --group-directories-first',
    ),
    { status: 2 },
  ),
  async (process, options) => {
    const operands = options.operands.length === 0 ? ['.'] : options.operands;
    const follow = !(options.has('long') || options.has('directory')) || options.has('dereference');
    const files: Entry[] = [];
    const directories: Entry[] = [];
    let status = 0;
    for (const operand of operands) {
      const path = absolute(process, operand);
      try {
        const inode = listedInode(process, path, follow || operand.endsWith('/'));
        const entry = { name: operand, path, inode };
        if (inode.kind === 'directory' && !options.has('directory')) directories.push(entry);
        else files.push(entry);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await complain(process, `cannot access ${shellQuoted(operand)}: ${error.text}`);
        status = 2;
      }
    }
    await print(process, order(files, options, process.env), options);
    const headings = operands.length > 1 || options.has('recursive');
    let blank = files.length > 0;
    for (const directory of order(directories, options, process.env)) {
      status = Math.max(status, await listOne(process, directory, options, headings, blank));
      blank = true;
    }
    return status;
  },
);

/** The inode to show: a symlink is followed where asked, unless it leads nowhere. */
function listedInode(process: Process, path: string, follow: boolean): Inode {
  const as = process.credentials;
  if (!follow) return stat(process.machine, path, { as, follow: false });
  return lookup(process.machine, path, { as }) ?? stat(process.machine, path, { as, follow: false });
}

async function listOne(
  process: Process,
  directory: Entry,
  options: ParsedArgs,
  heading: boolean,
  blank: boolean,
): Promise<number> {
  let names: string[];
  try {
    names = listDirectory(process.machine, directory.path, process.credentials);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return complain(process, `cannot open directory ${shellQuoted(directory.name)}: ${error.text}`, 2);
  }
  if (heading) await process.stdout.write(`${blank ? '\n' : ''}${directory.name}:\n`);
  const everything = options.has('all') || options.has('disorder');
  const hidden = [...options.values('ignore'), ...(everything || options.has('almost') ? [] : options.values('hide'))];
  const shown = names.filter(
    (name) =>
      (everything || options.has('almost') || !name.startsWith('.')) &&
      !(options.has('noBackups') && name.endsWith('~')) &&
      !hidden.some((pattern) => fnmatch(pattern, name)),
  );
  if (everything) shown.unshift('.', '..');
  const entries = shown.flatMap((name) => {
    const path = directory.path === '/' ? `/${name}` : `${directory.path.replace(/\/$/, '')}/${name}`;
    const inode = lookup(process.machine, path, { follow: options.has('dereference') });
    return inode ? [{ name, path, inode }] : [];
  });
  const ordered = order(entries, options, process.env);
  if (options.has('long') || options.has('numeric') || options.has('blocks')) {
    await process.stdout.write(
      `total ${ordered.reduce((sum, entry) => sum + blocks(entry.inode, process.machine), 0)}\n`,
    );
  }
  await print(process, ordered, options);
  let status = 0;
  if (options.has('recursive')) {
    for (const entry of ordered) {
      if (entry.inode.kind !== 'directory' || entry.name === '.' || entry.name === '..') continue;
      const name = `${directory.name.replace(/\/$/, '')}/${entry.name}`;
      status = Math.max(status, await listOne(process, { ...entry, name }, options, true, true));
    }
  }
  return status;
}

function order(entries: Entry[], options: ParsedArgs, env: Readonly<Record<string, string>>): Entry[] {
  if (options.has('unsorted') || options.has('disorder')) return entries;
  const byCode = sortsByCode(env);
  const byName = (a: Entry, b: Entry) =>
    byCode ? (a.name < b.name ? -1 : a.name > b.name ? 1 : 0) : compareNames(a.name, b.name);
  const sorted = entries.toSorted((a, b) => {
    if (options.has('versionSort')) return compareVersions(a.name, b.name);
    if (options.has('size')) return fileSize(b.inode) - fileSize(a.inode) || byName(a, b);
    if (options.has('time')) return b.inode.mtime - a.inode.mtime || byName(a, b);
    return byName(a, b);
  });
  if (options.has('reverse')) sorted.reverse();
  if (options.has('directoriesFirst')) {
    const rank = (entry: Entry) => (entry.inode.kind === 'directory' ? 0 : 1);
    sorted.sort((a, b) => rank(a) - rank(b));
  }
  return sorted;
}

const contextOf = (process: Process, { path, inode }: Entry): string =>
  shownContext(process, path, inode.kind !== 'symlink');

async function print(process: Process, entries: Entry[], options: ParsedArgs): Promise<void> {
  if (entries.length === 0) return;
  if (
    options.has('long') ||
    options.has('numeric') ||
    options.has('noOwner') ||
    options.has('noGroupOwner') ||
    options.has('fullTime')
  ) {
    await process.stdout.write(
      longLines(process, entries, options)
        .map((line) => `${line}\n`)
        .join(''),
    );
    return;
  }
  const sizes = entries.map((entry) => String(blocks(entry.inode, process.machine)));
  const columnWidth = Math.max(...sizes.map((size) => size.length));
  const names = entries.map(
    (entry, i) =>
      (options.has('blocks') ? `${(sizes[i] as string).padStart(columnWidth)} ` : '') +
      (options.has('inode') ? `${inodeNumber(entry.path, entry.inode)} ` : '') +
      (options.has('context') ? `${contextOf(process, entry)} ` : '') +
      decorated(process, entry, options),
  );
  const style = options.given.findLast(({ key }) => ['one', 'columns', 'across', 'commas'].includes(key))?.key;
  const given = options.value('width') ?? process.tty?.columns ?? 80;
  const columns = Number(given) || Number.MAX_SAFE_INTEGER;
  if (style === 'commas') await process.stdout.write(inARow(names, columns));
  else if (style === 'across') await process.stdout.write(inColumns(names, columns, true));
  else if (style === 'columns' || (style === undefined && process.stdout.isTerminal && !options.has('zero')))
    await process.stdout.write(inColumns(names, columns));
  else await process.stdout.write(names.map((name) => name + (options.has('zero') ? '\0' : '\n')).join(''));
}

const colours: Record<string, string> = {
  directory: '01;34',
  symlink: '01;36',
  block: '40;33;01',
  character: '40;33;01',
  socket: '01;35',
  fifo: '40;33',
};

/** A name with its special characters marked, where that is asked for. */
function labelOf(name: string, options: ParsedArgs): string {
  if (options.has('quoted')) return `"${name.replace(/[\\"]/g, '\\$&')}"`;
  return options.has('escaped') ? name.replace(/[\\ ]/g, '\\$&') : name;
}

function decorated(process: Process, entry: Entry, options: ParsedArgs): string {
  const { inode } = entry;
  const executable = inode.kind === 'file' && (inode.mode & 0o111) !== 0;
  let suffix = '';
  if (options.has('classify')) {
    suffix =
      entryOf(
        { directory: '/', symlink: '@', socket: '=', fifo: '|', file: executable ? '*' : '' },
        inode.kind as string,
      ) ?? '';
  } else if (options.has('slash') && inode.kind === 'directory') suffix = '/';
  const when = options.value('color');
  const coloured =
    options.has('color') && (when === undefined || when === 'always' || (when === 'auto' && process.stdout.isTerminal));
  const label = labelOf(entry.name, options);
  const colour = coloured ? (colours[inode.kind] ?? (executable ? '01;32' : undefined)) : undefined;
  return (colour ? `\u001b[${colour}m${label}\u001b[0m` : label) + suffix;
}

/** Width of a name on the terminal, colours left out. */
function width(name: string): number {
  let cells = 0;
  for (const character of name.replace(/\u001b\[[0-9;]*m/g, '')) cells += character >= '\u1100' ? 2 : 1;
  return cells;
}

/** Names one behind the other, with commas. */
function inARow(names: readonly string[], terminal: number): string {
  let out = '';
  let at = 0;
  for (const [i, name] of names.entries()) {
    const size = width(name) + (i < names.length - 1 ? 2 : 0);
    if (i > 0) {
      out += at + size > terminal ? ',\n' : ', ';
      if (at + size > terminal) at = 0;
    }
    out += name;
    at += size;
  }
  return `${out}\n`;
}

/** Names down the columns, or along the rows, as many columns as fit, two spaces between. */
function inColumns(names: string[], terminal: number, across = false): string {
  for (let rows = 1; rows <= names.length; rows++) {
    const columns: string[][] = [];
    const count = Math.ceil(names.length / rows);
    if (across) for (let at = 0; at < count; at++) columns.push(names.filter((_, i) => i % count === at));
    else for (let at = 0; at < names.length; at += rows) columns.push(names.slice(at, at + rows));
    const widths = columns.map((column) => Math.max(...column.map(width)));
    if (rows < names.length && widths.reduce((sum, w) => sum + w + 2, -2) > terminal) continue;
    const lines: string[] = [];
    for (let row = 0; row < rows; row++) {
      let line = '';
      columns.forEach((column, index) => {
        const name = column[row];
        if (name === undefined) return;
        const last = columns[index + 1]?.[row] === undefined;
        line += last ? name : name + ' '.repeat((widths[index] as number) - width(name) + 2);
      });
      lines.push(line);
    }
    return lines.map((line) => `${line}\n`).join('');
  }
  return '';
}

function longLines(process: Process, entries: Entry[], options: ParsedArgs): string[] {
  const { machine } = process;
  const numeric = options.has('numeric');
  const hidesGroup = options.has('noGroup') || options.has('noGroupOwner');
  const right: Column = { heading: '', align: 'right' };
  const name: Column = numeric ? right : { heading: '' };
  const columns = [
    ...(options.has('inode') ? [right] : []),
    ...(options.has('blocks') ? [right] : []),
    '',
    right,
    ...(options.has('noOwner') ? [] : [name]),
    ...(hidesGroup ? [] : [name]),
    ...(options.has('context') ? [''] : []),
    right,
    '',
    '',
  ];
  const minorWidth = entries.reduce(
    (most, { inode }) => Math.max(most, 'minor' in inode ? `${inode.minor}`.length : 0),
    0,
  );
  const rows = entries.map((entry) => {
    const { inode } = entry;
    const below = inode.kind === 'directory' ? Object.values(inode.entries) : null;
    const size = fileSize(inode, machine);
    const time =
      options.has('fullTime') || options.value('timeStyle') === 'full-iso'
        ? formatDate(process, inode.mtime, '%Y-%m-%d %H:%M:%S.%N %z')
        : options.value('timeStyle') === 'long-iso'
          ? formatDate(process, inode.mtime, '%Y-%m-%d %H:%M')
          : listTime(process, inode.mtime);
    return [
      ...(options.has('inode') ? [String(inodeNumber(entry.path, inode))] : []),
      ...(options.has('blocks') ? [String(blocks(inode, machine))] : []),
      `${modeString(inode)}${process.machine.kind === 'guest' && options.has('context') ? '.' : ''}`,
      String(below ? 2 + below.filter(({ kind }) => kind === 'directory').length : linkCount(inode)),
      ...(options.has('noOwner') ? [] : [numeric ? String(inode.uid) : userName(machine, inode.uid)]),
      ...(hidesGroup ? [] : [numeric ? String(inode.gid) : groupName(machine, inode.gid)]),
      ...(options.has('context') ? [contextOf(process, entry)] : []),
      inode.kind === 'block' || inode.kind === 'character'
        ? `${inode.major}, ${String(inode.minor).padStart(minorWidth)}`
        : options.has('human')
          ? formatSize(size, gnuBinary)
          : String(size),
      time,
      decorated(process, entry, options) + (inode.kind === 'symlink' ? ` -> ${inode.target}` : ''),
    ];
  });
  return tableLines(plain, columns, rows, { headings: false });
}

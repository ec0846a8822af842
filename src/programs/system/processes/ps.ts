import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { findGroup, findUser } from '../../../machine/accounts';
import { strftime } from '../../../machine/strftime';
import { processName } from '../../../machine/systemd/processes';
import type { Process, Program } from '../../../shell/process';
import type { ProcessRecord } from '../../../world/unit';
import { UnsimulatedOptionError, UsageError } from '../../kit/options';
import { type Admit, ownSyntax } from '../../kit/own-syntax';
import { type Column as TableColumn, tableLines } from '../../kit/table';
import { plain } from '../../kit/table-styles';
import { twoDigits } from '../../kit/text';
import { REAL_SPECIFIERS } from './ps-specifiers';
import { processRecords } from './records';

/** A column of ps and what it shows. */
interface Column extends TableColumn {
  readonly value: (record: ProcessRecord, process: Process) => string;
}

interface PsCall {
  columns: Column[];
  headers: boolean;
  select(record: ProcessRecord): boolean;
  /** `a`, `x`, `u` without dash. */
  bsd: boolean;
  /** How children are set off from their parents, if at all. */
  forest: 'branches' | 'spaces' | null;
  sort: { by: ReturnType<typeof named>; descending: boolean } | null;
}

const userName = (uid: number, process: Process): string => findUser(process.machine, uid)?.name ?? String(uid);

/** Names longer than their column are cut and marked, as procps-ng does. */
function cut(text: string, width: number): string {
  return text.length > width ? `${text.slice(0, width - 1)}+` : text;
}

function started(record: ProcessRecord, process: Process, format: string): string {
  return strftime(format, process.world.epoch + record.startedAt);
}

/** Start time: of the day while it is less than a day ago, else the date. */
function startText(record: ProcessRecord, process: Process): string {
  return started(record, process, process.world.now - record.startedAt < 86_400_000 ? '%R' : '%b%d');
}

function elapsed(record: ProcessRecord, process: Process): string {
  const seconds = Math.max(0, Math.floor((process.world.now - record.startedAt) / 1000));
  const days = Math.floor(seconds / 86400);
  const hours = Math.floor((seconds % 86400) / 3600);
  const rest = `${twoDigits(Math.floor((seconds % 3600) / 60))}:${twoDigits(seconds % 60)}`;
  if (days > 0) return `${days}-${twoDigits(hours)}:${rest}`;
  return hours > 0 ? `${twoDigits(hours)}:${rest}` : rest;
}

function stateText(record: ProcessRecord): string {
  // A server's workers have threads, and belong to the session of its main process.
  if (record.daemon?.role === 'worker') return `${record.state}l`;
  const leader = record.tty === null || record.command.startsWith('-') ? 's' : '';
  return `${record.state}${record.state === 'R' ? '+' : leader}`;
}

/** A negative width: to the left. */
const column = (heading: string, width: number, value: Column['value']): Column => ({
  heading,
  width: Math.abs(width),
  align: width < 0 ? 'left' : 'right',
  value,
});

const userColumn = (width: number) =>
  column('USER', -width, (record, process) => cut(userName(record.uid, process), width));

const COLUMNS: Readonly<Record<string, Column>> = {
  pid: column('PID', 7, (record) => String(record.pid)),
  ppid: column('PPID', 7, (record) => String(record.ppid)),
  user: userColumn(8),
  uid: column('UID', 5, (record) => String(record.uid)),
  group: column('GROUP', -8, (record, process) => findGroup(process.machine, record.uid)?.name ?? String(record.uid)),
  tty: column('TT', -8, (record) => record.tty ?? '?'),
  time: column('TIME', 8, () => '00:00:00'),
  bsdtime: column('TIME', 6, () => '0:00'),
  etime: column('ELAPSED', 11, elapsed),
  etimes: column('ELAPSED', 7, (record, process) => String(Math.floor((process.world.now - record.startedAt) / 1000))),
  stime: column('STIME', -5, startText),
  start: column('START', -5, startText),
  lstart: column('STARTED', 24, (record, process) => started(record, process, '%c')),
  cpu: column('%CPU', 4, () => '0.0'),
  mem: column('%MEM', 4, () => '0.1'),
  c: column('C', 2, () => '0'),
  vsz: column('VSZ', 6, (record) => (record.command.startsWith('[') ? '0' : '22240')),
  rss: column('RSS', 5, (record) => (record.command.startsWith('[') ? '0' : '4864')),
  stat: column('STAT', -4, stateText),
  s: column('S', -1, (record) => record.state),
  ni: column('NI', 3, (record) => String(record.nice ?? 0)),
  pri: column('PRI', 3, (record) => String(19 - (record.nice ?? 0))),
  comm: column('COMMAND', -15, processName),
  args: column('COMMAND', -27, (record) => record.command),
  unit: column('UNIT', -31, (record) => record.unit ?? '-'),
};

const ALIASES: Readonly<Record<string, string>> = {
  cmd: 'args',
  command: 'args',
  ucmd: 'comm',
  ucomm: 'comm',
  euser: 'user',
  ruser: 'user',
  uname: 'user',
  euid: 'uid',
  tt: 'tty',
  tname: 'tty',
  cputime: 'time',
  pcpu: 'cpu',
  '%cpu': 'cpu',
  pmem: 'mem',
  '%mem': 'mem',
  vsize: 'vsz',
  rssize: 'rss',
  state: 's',
  nice: 'ni',
  start_time: 'stime',
  egroup: 'group',
};

function named(name: string): Column {
  const key = name.toLowerCase();
  const found = entryOf(COLUMNS, entryOf(ALIASES, key) ?? key);
  if (!found && REAL_SPECIFIERS.includes(key)) throw new UnsimulatedOptionError(notSimulated(`column ${name}`));
  if (!found) throw new UsageError(`unknown user-defined format specifier "${name}"`);
  if (key === 'cmd') return { ...found, heading: 'CMD' };
  if (key === 'tty' || key === 'tname') return { ...found, heading: key === 'tty' ? 'TT' : 'TTY' };
  return found;
}

/** A column such as `user` or `user:15`. */
function sized(specifier: string): Column {
  const [name = '', given] = specifier.split(/:(.*)/);
  if (given === undefined) return named(name);
  if (!/^[1-9]\d{0,3}$/.test(given)) throw new UsageError('column widths must be unsigned decimal numbers');

  const width = Number(given);
  const found = named(name);
  return found === COLUMNS.user ? userColumn(width) : { ...found, width };
}

/** `-o pid,user=NAME,…`. */
function userColumns(text: string): Column[] {
  const result: Column[] = [];
  for (const part of text.split(/[,\s]+/)) {
    if (part === '') continue;
    const at = part.indexOf('=');
    const made = sized(at < 0 ? part : part.slice(0, at));
    result.push(at < 0 ? made : { ...made, heading: part.slice(at + 1) });
  }
  return result;
}

const tall = (heading: string, from: Column): Column => ({ ...from, heading });
const get = (name: string): Column => named(name);

const BASIC = () => [get('pid'), tall('TTY', get('tty')), get('time'), tall('CMD', get('comm'))];
const FULL = () => [
  tall('UID', get('user')),
  get('pid'),
  get('ppid'),
  get('c'),
  get('stime'),
  tall('TTY', get('tty')),
  get('time'),
  tall('CMD', get('args')),
];
const USER = () => [
  get('user'),
  get('pid'),
  get('cpu'),
  get('mem'),
  get('vsz'),
  get('rss'),
  tall('TTY', get('tty')),
  get('stat'),
  get('start'),
  get('bsdtime'),
  get('args'),
];
const BSD = () => [get('pid'), tall('TTY', get('tty')), get('stat'), get('bsdtime'), get('args')];

function parse(process: Process, args: readonly string[], admit: Admit): PsCall {
  const myTty = process.tty?.path.replace('/dev/', '') ?? null;
  const call: PsCall = {
    columns: BASIC(),
    headers: true,
    select: (record) => record.uid === process.credentials.uid && record.tty === myTty,
    bsd: false,
    forest: null,
    sort: null,
  };
  const picked: Column[] = [];
  const selections: ((record: ProcessRecord) => boolean)[] = [];
  let everyone = false;
  let withoutTty = false;
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string;
    const value = (rest: string) => {
      if (rest !== '') return rest;
      const next = args[++i];
      if (next === undefined) throw new UsageError('list of process IDs must follow -p');
      return next;
    };
    if (arg.startsWith('--')) {
      if (!admit(arg.split('=')[0] ?? '')) longOption(call, selections, process, arg, () => value(''));
    } else if (/^\d[\d,]*$/.test(arg)) {
      const pids = arg.split(',').map(Number);
      selections.push((record) => pids.includes(record.pid));
      if (!call.bsd) call.columns = BSD();
    } else if (arg.startsWith('-')) {
      for (let k = 1; k < arg.length; k++) {
        const letter = arg[k] as string;
        const rest = arg.slice(k + 1);
        if (letter === 'e' || letter === 'A') selections.push(() => true);
        else if (letter === 'a') selections.push((record) => record.tty !== null && !record.command.startsWith('-'));
        else if (letter === 'f' || letter === 'F') call.columns = FULL();
        else if (letter === 'l')
          call.columns = [
            get('s'),
            get('uid'),
            get('pid'),
            get('ppid'),
            get('c'),
            get('pri'),
            get('ni'),
            tall('TTY', get('tty')),
            get('time'),
            tall('CMD', get('comm')),
          ];
        else if (admit(`-${letter}`)) continue;
        else if (letter === 'H') call.forest = 'spaces';
        else if (letter === 'o' || letter === 'O') {
          const text = value(rest);
          const added = userColumns(text);
          if (/^[\w%]+=$/.test(text)) call.headers = false;
          picked.push(...added);
          break;
        } else if ('pqCuUt'.includes(letter)) {
          selections.push(selection(process, letter, value(rest)));
          break;
        } else throw new UsageError('unsupported SysV option');
      }
    } else {
      call.bsd = true;
      for (const letter of arg) {
        if (letter === 'a') everyone = true;
        else if (letter === 'x') withoutTty = true;
        else if (letter === 'u') call.columns = USER();
        else if (letter === 'f') call.forest = 'branches';
        else if (admit(letter)) continue;
        else if (letter === 'o') {
          picked.push(...userColumns(value('')));
        } else throw new UsageError('unsupported option (BSD syntax)');
      }
      if (!arg.includes('u') && picked.length === 0 && call.columns.length === 4) call.columns = BSD();
    }
  }
  if (call.bsd && selections.length === 0) {
    selections.push(
      (record) => (everyone || record.uid === process.credentials.uid) && (withoutTty || record.tty !== null),
    );
  }
  if (picked.length > 0) call.columns = picked;
  if (picked.length > 0 && picked.every((one) => one.heading === '')) call.headers = false;
  if (selections.length > 0) call.select = (record) => selections.some((select) => select(record));
  return call;
}

function longOption(
  call: PsCall,
  selections: ((record: ProcessRecord) => boolean)[],
  process: Process,
  arg: string,
  next: () => string,
): void {
  const [name = '', attached] = arg.slice(2).split('=', 2);
  const value = () => attached ?? next();
  if (/^no-?head(er|ing)s?$/.test(name)) call.headers = false;
  else if (name === 'forest') call.forest = 'branches';
  else if (name === 'sort') call.sort = sortOrder(value());
  else if (name === 'format') call.columns = userColumns(value());
  else if (name === 'pid') selections.push(selection(process, 'p', value()));
  else if (name === 'ppid') {
    const parents = value().split(',').map(Number);
    selections.push((record) => parents.includes(record.ppid));
  } else if (name === 'user') selections.push(selection(process, 'u', value()));
  else if (name === 'tty') selections.push(selection(process, 't', value()));
  else throw new UsageError('unknown gnu long option');
}

function selection(process: Process, letter: string, text: string): (record: ProcessRecord) => boolean {
  const items = text.split(/[,\s]+/).filter((item) => item !== '');
  switch (letter) {
    case 'p':
    case 'q': {
      if (!items.every((item) => /^\d+$/.test(item))) throw new UsageError('process ID list syntax error');
      const pids = items.map(Number);
      return (record) => pids.includes(record.pid);
    }
    case 'C':
      // The kernel keeps 15 characters of a name.
      return (record) => items.some((item) => item.slice(0, 15) === processName(record));
    case 't':
      return (record) => record.tty !== null && items.some((item) => item.replace('/dev/', '') === record.tty);
    default: {
      const uids = items.map((item) => {
        const found = findUser(process.machine, /^\d+$/.test(item) ? Number(item) : item);
        if (!found) throw new UsageError('user name does not exist');
        return found.uid;
      });
      return (record) => uids.includes(record.uid);
    }
  }
}

const HELP = `
Usage:
 ps [options]

 Try 'ps --help <simple|list|output|threads|misc|all>'
  or 'ps --help <s|l|o|t|m|a>'
 for additional help text.

For more details see ps(1).
`;

export const ps: Program = ownSyntax(
  {
    works: `-A -a -C -e -F -f -H -l -O -o -p -q -t -U -u a f o u x --forest --format --no-headers --pid --ppid
      --sort --tty --user`,
    harmless: '-w w',
    unsimulated: '-c -d -j -L -M -m -P -T -y -Z c e H h j l m n r S s T v X Z --context --cumulative --headers',
    refused: `-G -g -N -s -V k L O p q t U V --cols --columns --deselect --Group --group --help --info --lines
      --quick-pid --rows --sid --User --version --width`,
  },
  async (process, words, admit) => {
    let call: PsCall;
    try {
      call = parse(process, words, admit);
    } catch (error) {
      if (!(error instanceof UsageError) || error instanceof UnsimulatedOptionError) throw error;
      await process.stderr.write(`error: ${error.message}\n${HELP}`);
      return 1;
    }
    const records = processRecords(process)
      .filter(call.select)
      .sort((a, b) => a.pid - b.pid);
    const ordered = order(records, call, process);
    const rows = ordered.map(({ record, depth }) =>
      call.columns.map((one) => {
        const indent = depth > 0 && one.heading.match(/^(CMD|COMMAND)$/) ? indentation(call, depth) : '';
        return indent + one.value(record, process);
      }),
    );
    const columns = Number(process.env.COLUMNS);
    const terminal = process.stdout.isTerminal ? (process.tty?.columns ?? 80) : Number.POSITIVE_INFINITY;
    const width = columns > 0 ? columns : terminal;
    const lines = tableLines(plain, call.columns, rows, { headings: call.headers });
    await process.stdout.write(lines.map((line) => `${line.slice(0, width)}\n`).join(''));
    return records.length > 0 ? 0 : 1;
  },
);

const indentation = ({ forest }: PsCall, depth: number) =>
  forest === 'spaces' ? '  '.repeat(depth) : `${'    '.repeat(depth - 1)} \\_ `;

function sortOrder(keys: string): PsCall['sort'] {
  return { by: named(keys.replace(/^[-+]/, '').split(',')[0] ?? 'pid'), descending: keys.startsWith('-') };
}

/** Numbers by value, everything else by its characters. */
function compareCells(a: string, b: string): number {
  const difference = Number(a) - Number(b);
  if (!Number.isNaN(difference)) return difference;
  return a < b ? -1 : a > b ? 1 : 0;
}

function order(
  records: readonly ProcessRecord[],
  call: PsCall,
  process: Process,
): { record: ProcessRecord; depth: number }[] {
  if (call.sort) {
    const { by, descending } = call.sort;
    const key = (record: ProcessRecord) => by.value(record, process);
    const sorted = [...records].sort((a, b) => compareCells(key(a), key(b)));
    if (descending) sorted.reverse();
    return sorted.map((record) => ({ record, depth: 0 }));
  }
  if (!call.forest) return records.map((record) => ({ record, depth: 0 }));
  const result: { record: ProcessRecord; depth: number }[] = [];
  const pids = new Set(records.map((record) => record.pid));
  const visit = (record: ProcessRecord, depth: number) => {
    result.push({ record, depth });
    const below = record.pid === 1 && call.forest === 'branches' ? depth : depth + 1;
    for (const child of records) if (child.ppid === record.pid) visit(child, below);
  };
  for (const record of records) if (!pids.has(record.ppid)) visit(record, 0);
  return result;
}

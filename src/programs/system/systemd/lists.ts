import { entryOf } from '../../../kernel/records';
import { listUnitFiles } from '../../../machine/enablement';
import { builtinUnits, descriptionOf, loadStateOf } from '../../../machine/systemd/state';
import { triggeredUnit } from '../../../machine/systemd/timers';
import { unitType } from '../../../machine/unitfile';
import { definitionOf, readUnit, unitFileNames } from '../../../machine/unitload';
import { fnmatch } from '../../../shell/fnmatch';
import type { Process } from '../../../shell/process';
import { table, tableLines } from '../../kit/table';
import { plain } from '../../kit/table-styles';
import { age, ansi, colour, left, timestamp, unixTime } from './format';

export interface ListOptions {
  all: boolean;
  types: readonly string[];
  states: readonly string[];
  patterns: readonly string[];
  legend: boolean;
  plain: boolean;
}

function matches(name: string, patterns: readonly string[]): boolean {
  return patterns.length === 0 || patterns.some((pattern) => fnmatch(pattern, name));
}

/** Unit types in the order in which systemd lists them. */
const LIST_ORDER = [
  'automount',
  'device',
  'mount',
  'path',
  'scope',
  'service',
  'slice',
  'socket',
  'swap',
  'target',
  'timer',
];

function compareUnits(a: string, b: string): number {
  const order = LIST_ORDER.indexOf(unitType(a)) - LIST_ORDER.indexOf(unitType(b));
  if (order !== 0) return order;
  const left = a.toLowerCase();
  const right = b.toLowerCase();
  return left < right ? -1 : left > right ? 1 : 0;
}

/** `systemctl list-units`. */
export function listUnits(process: Process, options: ListOptions): string {
  const { machine } = process;
  const failedOnly = options.states.length > 0;
  const names = Object.keys(machine.units).filter((name) => {
    const state = entryOf(machine.units, name);
    if (!state || !matches(name, options.patterns)) return false;
    if (options.types.length > 0 && !options.types.includes(unitType(name))) return false;
    const words = [state.active, state.sub, loadStateOf(machine, name)];
    if (failedOnly) return options.states.some((wanted) => words.includes(wanted));
    return options.all || state.active !== 'inactive' || machine.jobs.some((job) => job.unit === name);
  });
  if (options.all) {
    for (const name of unitFileNames(machine)) {
      if (names.includes(name) || name.includes('@.') || !matches(name, options.patterns) || failedOnly) continue;
      if (options.types.length === 0 || options.types.includes(unitType(name))) names.push(name);
    }
  }
  names.sort(compareUnits);
  const rows = names.map((name) => {
    const { active = 'inactive', sub = 'dead' } = entryOf(machine.units, name) ?? {};
    return [name, loadStateOf(machine, name), active, sub, descriptionOf(machine, name)];
  });
  const lines = tableLines(plain, ['UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'], rows);
  const failed = (name: string) => entryOf(machine.units, name)?.active === 'failed';
  let text = '';
  for (const [at, line] of lines.entries()) {
    if (at === 0) {
      if (options.legend) text += `${options.plain ? '' : '  '}${line}\n`;
      continue;
    }
    const name = names[at - 1] ?? '';
    const mark = options.plain ? '' : failed(name) ? `${colour(process, ansi.red, '●')} ` : '  ';
    text += `${mark}${failed(name) ? colour(process, ansi.red, line) : line}\n`;
  }
  return options.legend ? text + legend(names.length, options) : text;
}

function legend(count: number, options: ListOptions): string {
  const hints =
    options.states.length > 0 || options.all
      ? `${count} loaded units listed.${options.all ? "\nTo show all installed unit files use 'systemctl list-unit-files'." : ''}\n`
      : `${count} loaded units listed. Pass --all to see loaded but inactive units, too.\nTo show all installed unit files use 'systemctl list-unit-files'.\n`;
  if (count === 0) return hints;
  return `\nLOAD   = Reflects whether the unit definition was properly loaded.\nACTIVE = The high-level unit activation state, i.e. generalization of SUB.\nSUB    = The low-level unit activation state, values depend on unit type.\n${hints}`;
}

/** `systemctl list-unit-files`. */
export function listFiles(process: Process, options: ListOptions): string {
  const entries = listUnitFiles(process.machine)
    .filter(({ name, state }) => {
      if (!matches(name, options.patterns)) return false;
      if (options.types.length > 0 && !options.types.includes(unitType(name))) return false;
      return options.states.length === 0 || options.states.includes(state);
    })
    .sort((a, b) => {
      const order = LIST_ORDER.indexOf(unitType(a.name)) - LIST_ORDER.indexOf(unitType(b.name));
      return order || (a.name < b.name ? -1 : 1);
    });
  const rows = entries.map(({ name, state, preset }) => [name, state, preset]);
  const body = table(plain, ['UNIT FILE', 'STATE', 'PRESET'], rows, { headings: options.legend });
  return options.legend ? `${body}\n${entries.length} unit files listed.\n` : body;
}

/** `systemctl list-timers`: the next one first, those without a next moment last. */
export function listTimers(process: Process, { all, patterns, legend }: ListOptions): string {
  const { machine } = process;
  const now = unixTime(process, process.world.now);
  const shown = (time: number | null | undefined, far: (ms: number) => string) =>
    time === null || time === undefined ? ['-', '-'] : [timestamp(process, time), far(Math.abs(time - now))];
  const timers = Object.entries(machine.units)
    .filter(
      ([name, state]) => unitType(name) === 'timer' && matches(name, patterns) && (all || state.active === 'active'),
    )
    .map(([name, state]) => ({ name, next: state.timer?.next, last: state.timer?.last }))
    .sort((a, b) => (a.next ?? Infinity) - (b.next ?? Infinity) || (a.name < b.name ? -1 : 1));
  const rows = timers.map(({ name, next, last }) => [
    ...shown(next, next && next < now ? age : left),
    ...shown(last, age),
    name,
    triggeredUnit(machine, name) ?? '-',
  ]);
  const lines = table(plain, ['NEXT', 'LEFT', 'LAST', 'PASSED', 'UNIT', 'ACTIVATES'], rows, { headings: legend });
  if (!legend) return lines;
  const hint = all ? '' : 'Pass --all to see loaded but inactive timers, too.\n';
  return `${rows.length > 0 ? `${lines}\n` : ''}${rows.length} timers listed.\n${hint}`;
}

/** `systemctl list-sockets`. */
export function listSockets(process: Process): string {
  const { machine } = process;
  const rows: string[][] = [];
  for (const name of Object.keys(machine.units)) {
    if (unitType(name) !== 'socket' || entryOf(machine.units, name)?.active !== 'active') continue;
    const read = readUnit(machine, name);
    const addresses = read ? definitionOf(read.loaded).all('Socket', 'ListenStream') : [];
    for (const address of addresses) rows.push([address, name, name.replace(/\.socket$/, '.service')]);
  }
  rows.sort((a, b) => ((a[0] ?? '') < (b[0] ?? '') ? -1 : 1));
  const lines = table(plain, ['LISTEN', 'UNIT', 'ACTIVATES'], rows);
  return `${lines}\n${rows.length} sockets listed.\nPass --all to see loaded but inactive sockets, too.\n`;
}

/** Names for `systemctl list-units`' totals. */
export function countLoaded(process: Process): number {
  return Object.keys(process.machine.units).length + builtinUnits.length;
}

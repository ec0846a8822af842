import { entryOf } from '../../../kernel/records';
import { indexOfName, SHORT_MONTHS, SHORT_WEEKDAYS } from '../../../machine/date-names';
import type { LocalTime } from '../../../machine/localtime';

/** A line of a crontab that runs something. */
export interface Entry {
  /** Minutes, hours, days, months and weekdays at which it is due; null: at the boot. */
  readonly times: readonly (readonly number[])[] | null;
  /** Of the day of the month and the weekday one is free, so that both must fit; else either is enough. */
  readonly needsBothDays: boolean;
  /** Whom a table of the system's names; null: the table's owner. */
  readonly user: string | null;
  readonly command: string;
  /** Variables set above it. */
  readonly env: Readonly<Record<string, string>>;
  /** A dash before it keeps it out of the log. */
  readonly isQuiet: boolean;
}

/** What cron says of a line, from 1. */
export interface Mistake {
  readonly line: number;
  readonly message: string;
}

const FIELDS = [
  ['minute', 0, 59, []],
  ['hour', 0, 23, []],
  ['day-of-month', 1, 31, []],
  ['month', 1, 12, SHORT_MONTHS],
  ['day-of-week', 0, 7, SHORT_WEEKDAYS],
] as const;

const SHORTCUTS: Readonly<Record<string, string>> = {
  yearly: '0 0 1 1 *',
  annually: '0 0 1 1 *',
  monthly: '0 0 1 * *',
  weekly: '0 0 * * 0',
  daily: '0 0 * * *',
  midnight: '0 0 * * *',
  hourly: '0 * * * *',
};

const SETTING = /^\s*("[^"]*"|'[^']*'|[^\s=]+)\s*=\s*(.*?)\s*$/;
const unquoted = (text: string) => text.replace(/^(["'])(.*)\1$/, '$2');

/** The values that a field stands for; null: it can't be read. */
function valuesOf(field: string, [, low, high, names]: (typeof FIELDS)[number]): number[] | null {
  const number = (text: string) => (/^\d+$/.test(text) ? Number(text) : indexOfName(names, text) + low);
  const values: number[] = [];
  for (const part of field.split(',')) {
    const [, range = '', step] = /^([^/]*)(?:\/(\d+))?$/.exec(part) ?? [];
    const [from = '', to] = range === '*' ? [String(low), String(high)] : range.split('-');
    const [first, last] = [number(from), number(to ?? from)];
    const isSingle = to === undefined;
    if (first < low || last > high || first > last || step === '0' || (isSingle && step !== undefined)) return null;
    for (let value = first; value <= last; value += Number(step ?? 1)) values.push(value);
  }
  return values;
}

/** Reads a crontab. `hasUsers`: a table of the system's, in which a user stands before each command. */
export function readTable(text: string, hasUsers: boolean): { entries: Entry[]; mistakes: Mistake[] } {
  const entries: Entry[] = [];
  const mistakes: Mistake[] = [];
  let env: Readonly<Record<string, string>> = {};
  const lines = text.split('\n');
  const rest = lines.pop();
  for (const [at, whole] of lines.entries()) {
    const line = whole.trimStart();
    if (line === '' || line.startsWith('#')) continue;
    const [, name, value] = SETTING.exec(line) ?? [];
    if (name !== undefined) env = { ...env, [unquoted(name)]: unquoted(value ?? '') };
    else {
      const entry = readEntry(line, hasUsers, env);
      if (typeof entry === 'string') mistakes.push({ line: at + 1, message: entry });
      else entries.push(entry);
    }
  }
  if (rest !== '') mistakes.push({ line: lines.length + 1, message: 'premature EOF' });
  return { entries, mistakes };
}

/** Reads a line; a text says what is wrong with it. */
function readEntry(line: string, hasUsers: boolean, env: Entry['env']): Entry | string {
  const isQuiet = line.startsWith('-');
  const [, shortcut, behind] = /^@(\S*)\s*(.*)$/.exec(isQuiet ? line.slice(1) : line) ?? [];
  const isAtBoot = shortcut === 'reboot';
  if (shortcut !== undefined && !isAtBoot && !entryOf(SHORTCUTS, shortcut)) return 'bad time specifier';
  let left =
    shortcut === undefined
      ? line.slice(isQuiet ? 1 : 0)
      : `${entryOf(SHORTCUTS, shortcut) ?? ''} ${behind}`.trimStart();
  const times: number[][] = [];
  const fields: string[] = [];
  for (const field of isAtBoot ? [] : FIELDS) {
    const [word = ''] = /^\S+/.exec(left) ?? [];
    const values = valuesOf(word, field);
    if (!values) return `bad ${field[0]}`;
    times.push(values);
    fields.push(word);
    left = left.slice(word.length).trimStart();
  }
  const [, user, command] = hasUsers ? (/^(\S+)\s+(.+)$/.exec(left) ?? []) : [undefined, null, left];
  if (!command || left.startsWith('*')) return 'bad command';
  const needsBothDays = `${fields[2]}`.startsWith('*') || `${fields[4]}`.startsWith('*');
  return { times: isAtBoot ? null : times, needsBothDays, user: user ?? null, command, env, isQuiet };
}

/** The minutes of the hour at which an entry is due; none if that isn't its hour. */
export function minutesIn(
  { times, needsBothDays }: Entry,
  { hour, day, month, weekday }: LocalTime,
): readonly number[] {
  if (!times) return [];
  const [minutes = [], hours, days, months, weekdays] = times;
  const isDay = days?.includes(day);
  const isWeekday = weekdays?.some((each) => each % 7 === weekday);
  const fits = needsBothDays ? isDay && isWeekday : isDay || isWeekday;
  return fits && hours?.includes(hour) && months?.includes(month + 1) ? minutes : [];
}

/** The command proper, and what it finds on its standard input: all behind the first `%`, whose followers are line ends. */
export function splitCommand(text: string): { command: string; stdin: string | null } {
  const [command = '', ...input] = text.split(/(?<!\\)%/);
  const plain = (part: string) => part.replaceAll('\\%', '%');
  return {
    command: plain(command),
    stdin: input.length === 0 ? null : `${plain(input.join('\n')).replace(/\n$/, '')}\n`,
  };
}

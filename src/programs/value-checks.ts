import { entryOf } from '../kernel/records';
import type { Option, ParsedArgs } from './kit/options';

/** Returns the complaint about a value, or undefined if it is valid. */
type Check = (value: string, option: string) => string | undefined;

/** Stands at the end of a complaint for the line that points to `--help`. */
const TRY = '\nTry';

/** A choice among words, which may be abbreviated. The words of one group are synonyms. */
const oneOf =
  (...groups: readonly string[]): Check =>
  (value, option) => {
    if (groups.some((group) => group.split(' ').some((word) => value !== '' && word.startsWith(value))))
      return undefined;
    const lines = groups.map((group) => `\n  - ${group.replace(/\S+/g, '‘$&’').replaceAll(' ', ', ')}`);
    return `invalid argument ‘${value}’ for ‘${option}’\nValid arguments are:${lines.join('')}${TRY}`;
  };

/** `%` in the complaint stands for the value. */
const matching =
  (pattern: RegExp, complaint: string): Check =>
  (value) =>
    pattern.test(value) ? undefined : complaint.replace('%', () => value);

const number = (complaint: string) => matching(/^[-+]?\d+$/, complaint);
const numbers = matching(/^\d+(,\d+)*$/, "failed to parse list '%'");
const levels = /^((emerg|alert|crit|err|warn|notice|info|debug|[0-7])(,|$))+$/;

/** By program, and by an option's long name. */
const VALUES: Readonly<Record<string, Readonly<Record<string, Check>>>> = {
  column: { 'output-width': number("invalid columns argument: '%'") },
  date: { 'rfc-3339': oneOf('date', 'seconds', 'ns'), 'iso-8601': oneOf('hours', 'minutes', 'date', 'seconds', 'ns') },
  dmesg: {
    color: matching(/^(auto|always|never)$/, "unsupported color mode: '%'"),
    level: matching(levels, "unknown level '%'"),
  },
  du: { 'max-depth': number(`invalid maximum depth ‘%’${TRY}`) },
  last: { limit: number("failed to parse number: '%'") },
  ls: { color: oneOf('always yes force', 'never no none', 'auto tty if-tty') },
  lsblk: { include: numbers, exclude: numbers },
  nice: { adjustment: number('invalid adjustment ‘%’') },
  nl: {
    'line-increment': number('invalid line number increment: ‘%’'),
    'starting-line-number': number('invalid starting line number: ‘%’'),
    'number-width': number('invalid line number field width: ‘%’'),
  },
  nproc: { ignore: number('invalid number: ‘%’') },
  numfmt: {
    from: oneOf('none', 'auto', 'si', 'iec', 'iec-i'),
    to: oneOf('none', 'si', 'iec', 'iec-i'),
    padding: number('invalid padding value ‘%’'),
  },
  od: { endian: oneOf('little', 'big') },
  tail: { 'sleep-interval': matching(/^[\d.]+$/, 'invalid number of seconds: ‘%’') },
  uniq: { 'all-repeated': oneOf('none', 'prepend', 'separate'), group: oneOf('prepend', 'append', 'separate', 'both') },
};

/** The programs that take no operand, and their complaint about one. */
const WITHOUT_OPERANDS: Readonly<Record<string, string>> = {
  arch: `extra operand ‘%’${TRY}`,
  dmesg: `bad usage${TRY}`,
  lscpu: `bad usage${TRY}`,
  nproc: `extra operand ‘%’${TRY}`,
  tty: `extra operand ‘%’${TRY}`,
  whoami: `extra operand ‘%’${TRY}`,
};

/** The error output of a base-system program for a wrong value or a stray operand, or undefined if there is none. */
export function valueComplaint(name: string, known: readonly Option[], args: ParsedArgs): string | undefined {
  const checks = entryOf(VALUES, name) ?? {};
  const [operand] = args.operands;
  if (operand !== undefined && (name === 'free' || name === 'uptime')) return `\nUsage:\n ${name} [options]\n`;
  const complaints = args.given.map(({ key, value }) => {
    const long = known.find((option) => option.key === key)?.long?.find((each) => Object.hasOwn(checks, each));
    return value === null || long === undefined ? undefined : entryOf(checks, long)?.(value, `--${long}`);
  });
  if (operand !== undefined) complaints.push(entryOf(WITHOUT_OPERANDS, name)?.replace('%', () => operand));
  const complaint = complaints.find(Boolean);
  return (
    complaint && `${name}: ${complaint}${complaint.endsWith(TRY) ? ` '${name} --help' for more information.` : ''}\n`
  );
}

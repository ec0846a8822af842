import { describe, expect, it } from 'vitest';
import { argparse, bsd, getopt, glib, pythonGetopt } from './dialects';
import { type Dialect, letters, optionList, optionsIn, type ParsedArgs, readOptions, UsageError } from './options';
import { optionLines } from './usage';

/** Summarizes a parsed command line as `a=1 b | operands`, or returns its error message. */
function read(dialect: Dialect, known: Parameters<typeof readOptions>[1], line: string): string {
  let result: ParsedArgs;
  try {
    result = readOptions(line === '' ? [] : line.split(' '), known, dialect);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return error.message;
  }
  const given = result.given.map(({ key, value }) => (value === null ? key : `${key}=${value}`));
  return [...given, ...(result.operands.length > 0 ? ['|', ...result.operands] : [])].join(' ');
}

it('an option is described by its line in a usage screen', () => {
  expect(
    optionList('-n, -N, --lines, --rows=N  How many', '--color[=WHEN]', '-p PORT', '-v[LEVEL]', 'every: -a'),
  ).toEqual([
    { key: 'lines', short: 'nN', long: ['lines', 'rows'], value: 'required', placeholder: 'N', help: 'How many' },
    { key: 'color', long: ['color'], value: 'optional', placeholder: 'WHEN' },
    { key: 'p', short: 'p', value: 'required', placeholder: 'PORT' },
    { key: 'v', short: 'v', value: 'optional', placeholder: 'LEVEL' },
    { key: 'every', short: 'a', value: 'none' },
  ]);
  expect(() => optionList('all')).toThrow('no option: all');
});

it('a usage screen is a description, and a description gives one', () => {
  const screen =
    'Usage: x [options]\n\nOptions:\n -?, --help\t\tThis text\n -c, --create=value\tA copy -w\n     and more\n';
  expect(optionsIn(screen)).toEqual(optionList('-?, --help  This text', '-c, --create=value  A copy -w'));
  const lines = ['  -n, --lines=N   How many', '  --color[=WHEN]', '  -p PORT         Where'];
  expect(optionLines(optionList(...lines.map((line) => line.trim())))).toBe(`${lines.join('\n')}\n`);
});

it('keys are types: a name that no option has is refused by the compiler', () => {
  const given = readOptions(
    ['-q'],
    optionList('-q, --quiet  Say --less', '-n, --lines=N', '-p PORT', 'keep: -k, --keep-all'),
    getopt,
  );
  expect(given.has('keep')).toBe(false);
  expect(given.has('quiet')).toBe(true);
  expect(given.value('lines') ?? given.value('p')).toBeUndefined();
  // @ts-expect-error: its key is `quiet`
  expect(given.has('q')).toBe(false);
});

it('options of a group exclude each other, and operands may be unwanted', () => {
  const known = [
    ...optionList('-s, --state', '--zone=ZONE').map((option) => ({ ...option, group: 'alone' })),
    ...optionList('--permanent'),
  ];
  const complaint = (line: string) => () => readOptions(line.split(' '), known, argparse, 'none');
  expect(complaint('--state --zone=x')).toThrow(/^argument --zone: not allowed with argument -s\/--state$/);
  expect(complaint('--zone x --nope --state')).toThrow(/^argument -s\/--state: not allowed with argument --zone$/);
  expect(complaint('a --permanent -- b')).toThrow(/^unrecognized arguments: a -- b$/);
  expect(complaint('--state --state')().count('state')).toBe(2);
});

it('letters are described as in C, and options may end at the first operand', () => {
  const given = readOptions(['-ab1', '-c', 'x', '-a'], letters('ab:c::'), getopt, 'first');
  expect(given.given).toEqual([
    { key: 'a', value: null },
    { key: 'b', value: '1' },
    { key: 'c', value: null },
  ]);
  expect(given.operands).toEqual(['x', '-a']);
});

const python = optionList('-q, --quiet', '-n, --name=NAME', '--number=N', '-v', '--color[=WHEN]');

/** Command lines, and how the real tools parsed them. */
const recorded: Readonly<
  Record<string, [Dialect, Parameters<typeof readOptions>[1], Readonly<Record<string, string>>]>
> = {
  'getopt_long, asked by ls': [
    getopt,
    optionList('-a, --all', '-A, --almost-all', '--author', '-w, --width=COLS', '-G, --no-group', '--color[=WHEN]'),
    {
      '--foo=bar': "unrecognized option '--foo=bar'",
      '--al=1': "option '--al=1' is ambiguous; possibilities: '--all' '--almost-all'",
      '--width': "option '--width' requires an argument",
      '-aw': "option requires an argument -- 'w'",
      '-%': "invalid option -- '%'",
      '--no=3': "option '--no-group' doesn't allow an argument",
      '--wid -a x -Aw3 -- -a': 'width=-a almost-all width=3 | x -a',
      '--color always --col=never -': 'color color=never | always -',
    },
  ],
  "OpenSSH's": [
    bsd,
    letters('46qp:'),
    {
      '-4%': 'unknown option -- %',
      '-p': 'option requires an argument -- p',
      '--foo': 'unknown option -- -',
      '-4p22 host': '4 p=22 | host',
    },
  ],
  "GLib's, asked by crm_mon": [
    glib,
    optionList('-1, --one-shot', '-m, --fence-history[=LEVEL]', '-i, --interval=TIMESPEC', '--version'),
    {
      '--foo=bar': 'Unknown option --foo=bar',
      '--one': 'Unknown option --one',
      '-1%x': 'Unknown option -%',
      '-i': 'Missing argument for -i',
      '--interval': 'Missing argument for --interval',
      '--one-shot=3': 'one-shot',
      '-i --foo': 'interval=--foo',
      '-m 2 -m -1': 'fence-history=2 fence-history one-shot',
    },
  ],
  "Python's argparse": [
    argparse,
    python,
    {
      '--n=3': 'ambiguous option: --n=3 could match --name, --number',
      '--name': 'argument -n/--name: expected one argument',
      '--name -x': 'argument -n/--name: expected one argument',
      '--number -q': 'argument --number: expected one argument',
      '--name -5 -n=5 -nx': 'name=-5 name=5 name=x',
      '-qx': "argument -q/--quiet: ignored explicit argument 'x'",
      '-qvx': "argument -v: ignored explicit argument 'x'",
      '--quiet=3': "argument -q/--quiet: ignored explicit argument '3'",
      '-foo --quiet --bar': 'unrecognized arguments: -foo --bar',
      '-qnfoo --color --quiet': 'quiet name=foo color quiet',
    },
  ],
  "Python's getopt": [
    pythonGetopt,
    optionList('-h, --help', '-f FILE', '--name=NAME', '--force', '--format=FORMAT', '--full'),
    {
      '--f': 'option --f not a unique prefix',
      '--fo=3': 'option --fo not a unique prefix',
      '--name': 'option --name requires argument',
      '--force=3': 'option --force must not have an argument',
      '--foo=3': 'option --foo not recognized',
      '-hx': 'option -x not recognized',
      '-f': 'option -f requires argument',
      '-h=3': 'option -= not recognized',
      '-1': 'option -1 not recognized',
      'a -h --na -x -- -h': 'help name=-x | a -h',
    },
  ],
};

describe.each(Object.entries(recorded))('%s', (_name, [dialect, known, calls]) => {
  it.each(Object.entries(calls))('%s', (line, outcome) => {
    expect(read(dialect, known, line)).toBe(outcome);
  });
});

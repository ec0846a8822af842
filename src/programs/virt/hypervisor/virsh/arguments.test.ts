import { expect, test } from 'vitest';
import { readArguments } from './arguments';

const SYNOPSIS = '<domain> <source> [--mode <string>] [--force] [--xpath <string>] [[--diskspec] <string>]...';

/** What libvirt 9.0.0 says of calls like these. */
test.each([
  ['a', "command 'x' requires <source> option"],
  ['', "command 'x' requires <domain> option\nerror: command 'x' requires <source> option"],
  ['a b --nope', "command 'x' doesn't support option --nope"],
  ['a b --mode', 'expected syntax: --mode <string>'],
  ['a b --mode 1 --mode 2', 'option --mode already seen'],
  ['a b --force=1', "invalid '=' after option --force"],
])('%s is refused', (line, error) => {
  expect(readArguments('x', SYNOPSIS, line.split(' ').filter(Boolean))).toEqual({ error });
});

test('values are taken in the order of the synopsis, those with names apart', () => {
  const args = readArguments('x', SYNOPSIS, ['--source=b', 'a', '--force', '--', '--mode', 'd', 'e']);
  if ('error' in args) throw new Error(args.error);
  expect(['domain', 'source', 'mode', 'xpath', 'diskspec'].map(args.value)).toEqual([
    'a',
    'b',
    '--mode',
    undefined,
    'e',
  ]);
  expect(args.has('force')).toBe(true);
  expect(readArguments('x', '<domain>', ['a', 'b'])).toEqual({ error: "unexpected data 'b'" });
});

// docs/reference/judge.md: data is lost if a name in the top directory is missing at the next mount.
import { expect, test } from 'vitest';
import type { Machine } from '../../world/machine';
import { group, primitive, serviceOf } from '../judge/testing';
import { type Ledger, nextLedgers } from './ledger';

const SERVICE = serviceOf(
  group(
    'web',
    primitive('logs', 'Filesystem', { directory: '/logs' }),
    primitive('data', 'Filesystem', { directory: '/srv' }),
  ),
);
const DIRTY = { dirty: true };
const GFS2 = { coherent: true };

/** Each letter of `files` is a name in /srv. The mount on /logs never changes. */
function mount(id: number, files: string, rest = {}): Machine {
  const entries = Object.fromEntries([...files].map((name) => [name, {}]));
  const volumes = {
    sdb: { id: 0, disk: {}, root: { entries: { log: {} } } },
    sdc: { id, disk: {}, root: { entries }, ...rest },
  };
  return {
    volumes,
    mounts: [
      { target: '/logs', volume: 'sdb' },
      { target: '/srv', volume: 'sdc' },
    ],
  } as unknown as Machine;
}

test.each([
  ['the next mount has everything', [mount(1, 'ab'), mount(2, 'abc')], ''],
  ['the next mount lacks files', [mount(1, 'abc'), mount(2, 'b')], 'ac'],
  ['the loss is older', [mount(1, 'ab'), mount(2, 'a'), mount(2, 'a'), mount(3, 'a')], 'b'],
  ['nothing is mounted in between', [mount(1, 'ab'), {} as Machine, mount(2, 'a')], 'b'],
  ['a file was deleted', [mount(1, 'ab'), mount(1, 'a', DIRTY), mount(2, 'a')], ''],
  ['one file was only in the cache', [mount(1, 'a'), mount(1, 'ab', DIRTY), mount(2, '')], 'a'],
  ['the file is back', [mount(1, 'ab'), mount(2, 'a'), mount(3, 'ab')], ''],
  ['another node may have deleted the file', [mount(1, 'ab', GFS2), mount(2, 'a', GFS2)], ''],
])('what is lost if %s', (_, machines, expected) => {
  const ledgers = machines.reduce((before: Ledger[], machine) => nextLedgers(machine, SERVICE, before), []);
  expect(ledgers.map(({ lost }) => lost.join(''))).toEqual(['', expected]);
});

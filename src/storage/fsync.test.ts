// The rows for XFS are what Debian 12 left after a power cut. Those for ext4 follow auto_da_alloc and commit in ext4(5).

import { expect, test } from 'vitest';
import { linkFile, removeFile, rename, writeFile } from '../machine/files';
import { runFor } from '../machine/testing';
import type { Machine } from '../world/machine';
import { fsync, fsyncBelow, syncFilesystem } from './fsync';
import { putFile, sharedMount } from './testing';

const LATER = { time: 1 };

const put = (machine: Machine, name: string, text: string, append = false) =>
  writeFile(machine, `/mnt/${name}`, text, { ...LATER, append, makeParents: true });
const move = (machine: Machine, from: string, to: string) => rename(machine, `/mnt/${from}`, `/mnt/${to}`, LATER);

type Change = (machine: Machine) => unknown;

/** A mount on which `dir/f` was saved with the content `old`, and then changed. */
function changed(change: Change, type = 'xfs') {
  const mount = sharedMount(type);
  mount.on('node1', (disk) => void putFile(disk, '/mnt/dir/f', 'old'));
  mount.sync('node1');
  mount.on('node1', ({ machine }) => void change(machine));
  return mount;
}

const create: Change = (machine) => put(machine, 'g', 'new');
const replace: Change = (machine) => [put(machine, 'tmp', 'new'), move(machine, 'tmp', 'dir/f')];
const recreate: Change = (machine) => [removeFile(machine, '/mnt/dir/f', LATER), put(machine, 'dir/f', 'new')];
const link: Change = (machine) => linkFile(machine, '/mnt/dir/f', '/mnt/g', LATER);

test.each<[string, string, Change, Record<string, string>]>([
  ['xfs', 'a new file is empty', create, { 'dir/f': 'old', g: '' }],
  ['xfs', 'a copy is empty', (machine) => put(machine, 'g', 'old'), { 'dir/f': 'old', g: '' }],
  ['xfs', 'an append is lost', (machine) => put(machine, 'dir/f', ' new', true), { 'dir/f': 'old' }],
  ['xfs', 'an overwritten file is new', (machine) => put(machine, 'dir/f', 'new'), { 'dir/f': 'new' }],
  ['xfs', 'a removed file is gone', (machine) => removeFile(machine, '/mnt/dir/f', LATER), {}],
  ['xfs', 'a file that was replaced by a rename is empty', replace, { 'dir/f': '' }],
  ['ext4', 'a file that was replaced by a rename is new', replace, { 'dir/f': 'new' }],
  ['ext4', 'a file that was removed and created again is empty', recreate, { 'dir/f': '' }],
  ['xfs', 'a moved file keeps its data', (machine) => move(machine, 'dir/f', 'g'), { g: 'old' }],
  ['xfs', 'a moved directory keeps its data', (machine) => move(machine, 'dir', 'to'), { 'to/f': 'old' }],
  [
    'xfs',
    'a rotated log keeps what was saved',
    (machine) => [put(machine, 'dir/f', ' more', true), move(machine, 'dir/f', 'g'), put(machine, 'dir/f', 'new')],
    { 'dir/f': '', g: 'old' },
  ],
  [
    'xfs',
    'hard links share what was saved',
    (machine) => [link(machine), put(machine, 'g', ' new', true)],
    { 'dir/f': 'old', g: 'old' },
  ],
])('after the fsync of another file on %s, %s', (type, _, change, files) => {
  const { on, write, storedFiles } = changed(change, type);
  write('node1', 'synced');
  on('node1', ({ world, machine }) => fsync(world, machine, '/mnt/synced'));
  expect(storedFiles()).toEqual({ ...files, synced: 'synced' });
});

test.each<[string, typeof fsync, string, string[]]>([
  ['fsync of a directory', fsync, '/mnt/dir', []],
  ['fsync of a file elsewhere', fsync, '/srv', []],
  ['fsync of each file in a directory', fsyncBelow, '/mnt/dir', ['dir/a']],
  ['syncfs', syncFilesystem, '/mnt/dir', ['dir/a', 'dir2']],
])('%s saves the data of these files', (_, save, path, saved) => {
  const { on, write, storedFiles } = sharedMount();
  write('node1', 'dir/a');
  write('node1', 'dir2');
  on('node1', ({ world, machine }) => save(world, machine, path));
  expect(Object.values(storedFiles()).filter(Boolean)).toEqual(saved);
});

test('the data that an fsync has left is written back in time', () => {
  const { kernel, on, storedFiles } = changed(create);
  on('node1', ({ world, machine }) => fsync(world, machine, '/mnt/dir/f'));
  runFor(kernel, 65_000);
  expect(storedFiles().g).toBe('new');
});

test.each([
  ['ext4', ''],
  ['xfs', undefined],
])('after five seconds, a new file on %s holds %j', (type, content) => {
  const { kernel, storedFiles } = changed(create, type);
  runFor(kernel, 5000);
  expect(storedFiles().g).toBe(content);
});

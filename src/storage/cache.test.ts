// The expectations come from "When a write is safe" in docs/reference/simulated/storage.md.

import { expect, test } from 'vitest';
import { peekInode } from '../machine/files';
import { runFor } from '../machine/testing';
import type { Directory } from '../world/file';
import { reread, setVolumeSuspended } from './cache';
import type { Site } from './drivers';
import type { Place } from './io';
import { WHOLE, writeMedium } from './medium';
import { unmountTree } from './mount';
import { bytesAt } from './raw';
import { breakDisk, formatDisk, mountDisk, putFile, sharedMount } from './testing';

const siteOf = (disk: Place): Site => ({ ...disk, device: 'vdb' });

test('changes to XFS reach the disk 65 s after the first of them', () => {
  const { kernel, write, storedNames } = sharedMount();
  write('node1', 'a');
  runFor(kernel, 64_999);
  write('node1', 'b');
  expect(storedNames()).toEqual([]);
  runFor(kernel, 1);
  expect(storedNames()).toEqual(['a', 'b']);
});

test.each([
  ['sync', 'noatime', ['a']],
  ['async', 'sync', ['a']],
  ['sync', 'async', []],
])('mounted with %s and remounted with %s, the disk has %j at once', (first, second, names) => {
  const { on, write, storedNames } = sharedMount('xfs', [first]);
  on('node1', (disk) => mountDisk(disk, { options: ['remount', second] }));
  write('node1', 'a');
  expect(storedNames()).toEqual(names);
});

test.each<[string, (disk: Place) => unknown]>([
  ['umount', ({ world, machine }) => unmountTree(world, machine, '/mnt')],
  ['umount -l', ({ world, machine }) => unmountTree(world, machine, '/mnt', { lazy: true })],
  ['a read-only remount', (disk) => mountDisk(disk, { options: ['remount', 'ro'] })],
  ['a write to a disk image', ({ machine }) => writeMedium(machine, '/mnt/a', WHOLE, bytesAt(0, 'x'))],
])('%s flushes the cache', (_, act) => {
  const { on, write, storedNames } = sharedMount();
  write('node1', 'a');
  on('node1', act);
  expect(storedNames()).toEqual(['a']);
});

test('a disk that hangs holds sync up, and gets the changes when it is back', () => {
  const { kernel, on, write, sync, storedNames } = sharedMount();
  const { backing } = kernel.world.machines.node1!.devices!.vdb!;
  write('node1', 'a');
  on('node1', (disk) => breakDisk(disk, 'blocked'));
  runFor(kernel, 66_000);
  expect([sync('node1'), storedNames()]).toEqual([false, []]);

  on('node1', ({ device }) => Object.assign(device, { backing }));
  runFor(kernel, 1000);
  expect(storedNames()).toEqual(['a']);
});

test.each([
  ['xfs', 'EIO'],
  ['ext4', 'EROFS'],
  ['vfat', 'EROFS'],
])('after a refused write, %s gives %s', (type, error) => {
  const { on, write, sync, failure, storedNames } = sharedMount(type);
  write('node1', 'a');
  on('node1', (disk) => breakDisk(disk, 'EIO'));
  expect([sync('node1'), failure('node1'), storedNames()]).toEqual([true, error, []]);
  expect(on('node1', (disk) => mountDisk(disk, { options: ['remount', 'rw'] }))).toContain('write-protected');
});

test('a write damages a file system that another node has made meanwhile', () => {
  const { on, write, stored, failure } = sharedMount('xfs', ['sync']);
  on('node2', (disk) => formatDisk(disk, 'xfs', { signature: { type: 'xfs', uuid: 'new' } }));
  write('node1', 'a');
  expect([failure('node1'), stored().damage]).toEqual(['EIO', { orphans: [] }]);
});

test.each([
  [false, ['a', undefined]],
  [true, [undefined, 'b']],
])('dropping the caches, with unwritten changes: %s', (isDirty, seen) => {
  const { on, write, read, sync } = sharedMount();
  write('node1', 'a');
  sync('node1');
  if (isDirty) write('node2', 'b');
  expect(read('node2', 'a')).toBeUndefined();
  on('node2', (disk) => reread(siteOf(disk)));
  expect([read('node2', 'a'), read('node2', 'b')]).toEqual(seen);
});

test.each<[string, (disk: Place, isAway: boolean) => unknown]>([
  ['paused', ({ machine }, isAway) => Object.assign(machine, { power: isAway ? 'paused' : 'running' })],
  ['waiting for locks', (disk, isAway) => setVolumeSuspended(siteOf(disk), isAway)],
])('a node that was %s catches up with a cluster file system', (_, setAway) => {
  const { on, write, read, stored } = sharedMount('xfs', [], { coherent: true });
  on('node2', (disk) => setAway(disk, true));
  write('node1', 'a');
  expect(read('node2', 'a')).toBeUndefined();

  on('node2', (disk) => setAway(disk, false));
  write('node2', 'b');
  expect([read('node2', 'a'), read('node1', 'b'), stored().damage]).toEqual(['a', 'b', undefined]);
});

/** A cluster file system whose disk hangs on node1 until `restore`, as while multipath changes paths. */
function hangingPath(prepare: (mount: ReturnType<typeof sharedMount>) => void = () => {}) {
  const mount = sharedMount('xfs', [], { coherent: true });
  prepare(mount);
  const { backing } = mount.kernel.world.machines.node1!.devices!.vdb!;
  mount.on('node1', (disk) => breakDisk(disk, 'blocked'));
  return { ...mount, restore: () => mount.on('node1', ({ device }) => void Object.assign(device, { backing })) };
}

test.each(['before', 'after'])("a write %s a path returns keeps the other nodes' writes", (when) => {
  const { kernel, write, read, restore, stored, storedNames } = hangingPath();
  if (when === 'before') write('node1', 'a');
  write('node2', 'b');
  write('node2', 'c');
  restore();
  if (when === 'after') write('node1', 'a');
  runFor(kernel, 1000);
  expect([stored().damage, storedNames().sort()]).toEqual([undefined, ['a', 'b', 'c']]);
  expect([read('node1', 'c'), read('node2', 'a')]).toEqual(['c', 'a']);
});

test('a node that only reads catches up when its path returns', () => {
  const { kernel, write, read, restore } = hangingPath();
  write('node2', 'b');
  runFor(kernel, 5000);
  expect(read('node1', 'b')).toBeUndefined();
  restore();
  runFor(kernel, 1000);
  expect(read('node1', 'b')).toBe('b');
});

test('a delayed write keeps the lines that others have appended, and revives no deleted file', () => {
  const { kernel, on, read, restore } = hangingPath(({ write }) => {
    write('node1', 'dir/log');
    write('node1', 'old');
  });
  on('node1', (disk) => void putFile(disk, '/mnt/dir/log', 'dir/log one'));
  on('node2', (disk) => void putFile(disk, '/mnt/dir/log', 'dir/log two'));
  on('node2', ({ machine }) => void delete machine.volumes!.vdb!.root.entries.old);
  restore();
  runFor(kernel, 1000);
  expect([read('node2', 'dir/log'), read('node2', 'old')]).toEqual(['dir/log two one', undefined]);
});

function move(from: Directory['entries'], name: string, to: Directory['entries'], newName: string): void {
  to[newName] = from[name]!;
  delete from[name];
}

test.each<[string, (entries: Directory['entries']) => unknown, string, number]>([
  ['chmod', ({ dir }) => Object.assign((dir as Directory).entries.f!, { mode: 0o600 }), 'dir/f', 0o600],
  ['mv of the file', (entries) => move((entries.dir as Directory).entries, 'f', entries, 'g'), 'g', 0o644],
  ['mv of its directory', (entries) => move(entries, 'dir', entries, 'moved'), 'moved/f', 0o644],
])('a delayed %s keeps what another node has written', (_, change, path, mode) => {
  const { kernel, on, read, restore } = hangingPath(({ write }) => write('node1', 'dir/f'));
  on('node2', (disk) => void putFile(disk, '/mnt/dir/f', 'new'));
  on('node1', ({ machine }) => void change(machine.volumes!.vdb!.root.entries));
  restore();
  runFor(kernel, 1000);
  expect([read('node1', path), read('node2', path)]).toEqual(['new', 'new']);
  expect(peekInode(kernel.world.machines.node2!, `/mnt/${path}`)?.mode).toBe(mode);
});

test('a writer that takes no locks still tears a cluster file system', () => {
  const { on, write, sync, stored } = sharedMount('xfs', [], { coherent: true });
  on('node2', ({ machine }) => void delete machine.volumes!.vdb!.coherent);
  write('node2', 'b');
  sync('node2');
  write('node1', 'a');
  expect(stored().damage).toEqual({ orphans: [] });
});

test('nothing is written while the locks are suspended', () => {
  const { on, write, sync, storedNames } = sharedMount();
  write('node1', 'a');
  on('node1', (disk) => setVolumeSuspended(siteOf(disk), true));
  expect([sync('node1'), storedNames()]).toEqual([false, []]);
});

// The expectations come from mount(8), umount(8), xfs(5) and docs/reference/simulated/storage.md.

import { beforeEach, describe, expect, test } from 'vitest';
import { readFileIfThere, writeFile } from '../machine/files';
import { addProcess } from '../machine/systemd/processes';
import type { Filesystem } from '../world/filesystem';
import { isWritable } from './cache';
import { type Place, readContent } from './io';
import { attachLoop } from './loop';
import { type MountRequest, unmountTree } from './mount';
import { reserve, spaceLeft } from './space';
import { addDisk, bareNodes, breakDisk, DISK_SIZE, formatDisk, MIB, mountDisk, putFile } from './testing';

let disk: Place;

beforeEach(() => {
  disk = addDisk(bareNodes().node1, 'vdb');
  formatDisk(disk);
});

const unmount = (target = '/mnt', lazy = false) => unmountTree(disk.world, disk.machine, target, { lazy });
const DAMAGED = { damage: { orphans: [] } };

test.each<[string, Partial<Filesystem>, Partial<MountRequest>, RegExp]>([
  ['xfs', {}, { type: 'auto' }, /^mounted/],
  ['xfs', {}, { type: 'ext4' }, /wrong fs type/],
  ['ext3', {}, { type: 'ext4' }, /^mounted/],
  ['ext4', {}, { type: 'ext3' }, /wrong fs type/],
  ['xfs', {}, { options: ['_netdev', 'nofail', 'noatime', 'x-a.b'] }, /^mounted/],
  ['xfs', {}, { options: ['discard', 'data=journal'] }, /bad option/],
  ['ext4', {}, { options: ['discard', 'data=journal'] }, /^mounted/],
  ['ext4', {}, { options: ['nouuid'] }, /bad option/],
  ['xfs', DAMAGED, {}, /Structure needs cleaning/],
  ['ext4', DAMAGED, {}, /Structure needs cleaning/],
  ['xfs', { size: DISK_SIZE + 512 }, {}, /can't read superblock/],
  ['ext4', { size: DISK_SIZE + 512 }, {}, /bad superblock/],
  ['xfs', {}, { target: '/nosuch' }, /does not exist/],
])('%s with %j, mounted with %j', (type, fields, request, answer) => {
  formatDisk(disk, type, fields);
  expect(mountDisk(disk, request)).toMatch(answer);
});

test.each([
  ['xfs', [], false],
  ['xfs', ['nouuid'], true],
  ['ext4', [], true],
])('a clone of a mounted %s, with %j', (type, options, mounts) => {
  const clone = addDisk(disk, 'vdc');
  for (const each of [disk, clone]) formatDisk(each, type, { signature: { type, uuid: 'same' } });
  mountDisk(disk);
  expect(mountDisk(clone, { target: '/srv', options }) === 'mounted').toBe(mounts);
});

test.each([
  ['ro', false],
  ['ro,rw', true],
  ['rw,ro', false],
  ['defaults', true],
])('-o %s', (options, writes) => {
  const isLogDirty = () => readContent(disk, 'filesystem')!.writers.length > 0;
  mountDisk(disk, { options: options.split(',') });
  expect([isWritable(disk.machine, 'vdb'), isLogDirty()]).toEqual([writes, writes]);
  expect([unmount(), isLogDirty()]).toEqual(['unmounted', false]);
});

test("mounting replays a crashed node's log", () => {
  formatDisk(disk, 'xfs', { writers: [999] });
  mountDisk(disk);
  unmount();
  expect(readContent(disk, 'filesystem')?.writers).toEqual([]);
});

test('a write-protected disk is mounted read-only, and stays so', () => {
  breakDisk(disk, 'EROFS');
  expect(mountDisk(disk)).toBe('mounted');
  expect(mountDisk(disk, { options: ['remount', 'rw'] })).toContain('write-protected');
  expect(isWritable(disk.machine, 'vdb')).toBe(false);
});

test('a disk that the target exports cannot be mounted', () => {
  disk.device.holder = 'target';
  expect(mountDisk(disk)).toContain('busy');
});

test('only the last unmount waits for a disk that hangs, unless it is lazy', () => {
  mountDisk(disk);
  mountDisk(disk, { target: '/srv' });
  breakDisk(disk, 'blocked');
  expect([unmount('/srv'), unmount(), unmount('/mnt', true), mountDisk(disk)]).toEqual([
    'unmounted',
    'blocked',
    'unmounted',
    'blocked',
  ]);
});

describe.each([
  ['/mnt/dir', 'busy'],
  ['/mnt2/dir', 'unmounted'],
])('%s leaves /mnt %s', (path, answer) => {
  test.each<[string, (place: Place) => unknown]>([
    ['as a mount point', (place) => mountDisk(place, { type: 'tmpfs', target: path })],
    ['with the file of a loop device', ({ world, machine }) => attachLoop(world, machine, `${path}/file`, {})],
    [
      'with a running program',
      ({ world, machine }) => addProcess(world, machine, { command: `${path}/file`, unit: null }),
    ],
  ])('%s', (_, use) => {
    mountDisk(disk);
    putFile(disk, `${path}/file`);
    use(disk);
    expect(unmount()).toBe(answer);
  });
});

test('a bind mount shows a directory, and can be read-only on its own', () => {
  mountDisk(disk);
  putFile(disk, '/mnt/dir/a', 'old');
  mountDisk(disk, { source: '/mnt/dir', target: '/srv', options: ['bind', 'ro'] });
  putFile(disk, '/mnt/dir/a', 'new');
  expect(readFileIfThere(disk.machine, '/srv/a')).toBe('new');

  const asRoot = { time: 0, as: { uid: 0, gid: 0, groups: [] } };
  expect(() => writeFile(disk.machine, '/srv/a', '', asRoot)).toThrow(expect.objectContaining({ code: 'EROFS' }));
});

test('a file may take all space but the reserved blocks', () => {
  formatDisk(disk, 'ext4', { space: { size: 10 * MIB, used: MIB, reserved: 2 * MIB, inodes: 100 } });
  mountDisk(disk);
  const allocate = (bytes: number) => reserve(disk.machine, '/mnt/a', bytes, { time: 0 });
  expect(() => allocate(7 * MIB + 1)).toThrow(expect.objectContaining({ code: 'ENOSPC' }));
  allocate(7 * MIB);
  expect(spaceLeft(disk.machine, '/mnt')).toBe(0);
});

test('a file that takes all the space left fits, also if that is no whole number of blocks', () => {
  formatDisk(disk, 'ext4', { space: { size: 10 * MIB, used: MIB + 1024, reserved: 0, inodes: 100 } });
  mountDisk(disk);
  reserve(disk.machine, '/mnt/a', spaceLeft(disk.machine, '/mnt') ?? 0, { time: 0 });
  expect(spaceLeft(disk.machine, '/mnt')).toBe(0);
});

import { beforeEach, expect, test } from 'vitest';
import { systemOf } from '../machine/system';
import type { Volume } from '../world/filesystem';
import { diskFailure, readGuestFile, storeSystem } from './guest-disk';
import type { Place } from './io';
import { addDisk, bareNodes, breakDisk, formatDisk, mountDisk, putFile } from './testing';

const IMAGE = '/mnt/guest.img';
let disk: Place;

beforeEach(() => {
  const other = addDisk(bareNodes().node1, 'vdc');
  formatDisk(other);
  mountDisk(other, { target: '/srv' });
  putFile(other, '/srv/guest.img');

  disk = addDisk(other, 'vdb');
  formatDisk(disk);
  mountDisk(disk);
  putFile(disk, IMAGE);
});

const failureAt = (path: string) => diskFailure(disk.world, disk.machine, path);

test.each(['blocked', 'EIO', 'EROFS'] as const)('%s reaches only the guests on that disk', (fault) => {
  breakDisk(disk, fault);
  expect(['/dev/vdb', IMAGE, '/srv/guest.img'].map(failureAt)).toEqual([fault, fault, undefined]);
});

test.each<[string, Partial<Volume>, string | undefined]>([
  [IMAGE, {}, undefined],
  [IMAGE, { waiting: true }, 'blocked'],
  [IMAGE, { failure: 'EROFS' }, 'EIO'],
  ['/mnt/deleted.img', {}, 'EIO'],
])('%s on a file system with %j', (path, state, failure) => {
  Object.assign(disk.machine.volumes!.vdb!, state);
  expect(failureAt(path)).toBe(failure);
});

test("a guest's files can be read until its system is damaged", () => {
  const guest = bareNodes().node2;
  putFile(guest, '/note', 'kept');
  const { world, machine } = addDisk(disk, 'vdd');

  storeSystem(world, machine, '/dev/vdd', systemOf(guest.machine));
  expect(readGuestFile(world, machine, '/dev/vdd', '/note')).toBe('kept');
  storeSystem(world, machine, '/dev/vdd', { ...systemOf(guest.machine), isDamaged: true });
  expect(readGuestFile(world, machine, '/dev/vdd', '/note')).toBeUndefined();
});

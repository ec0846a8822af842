import { beforeEach, expect, test } from 'vitest';
import type { Partition } from '../world/medium';
import { deviceNamed, devicesOn, findDevice, freeScsiNames, isBusy } from './devices';
import { unplugDisk } from './disks';
import { type Place, placeOf, writeContent } from './io';
import { unmountTree } from './mount';
import { addDisk, bareNodes, formatDisk, MIB, mountDisk } from './testing';
import { removeDevices, rereadPartitions } from './udev';

let disk: Place;

const partition = (number: number, startMib: number, sizeMib: number): Partition => ({
  number,
  start: startMib * MIB,
  size: sizeMib * MIB,
  type: '83',
  uuid: `p${number}`,
});
const sizes = () =>
  devicesOn(disk.machine, 'sdb')
    .map(({ name, size }) => `${name}:${size / MIB}`)
    .join(' ');

function repartition(partitions: Partition[]): number[] {
  writeContent(disk, { kind: 'partitions', scheme: 'dos', id: '1', partitions });
  return rereadPartitions(disk.world, disk.machine, 'sdb');
}

beforeEach(() => {
  disk = addDisk(bareNodes().node1, 'sdb');
  repartition([partition(1, 1, 10), partition(2, 20, 10)]);
  const second = placeOf(disk.world, disk.machine, 'sdb2')!;
  formatDisk(second, 'ext4');
  mountDisk(second);
});

test.each([
  ['deleted', [], [2], 'sdb2:10'],
  ['moved', [partition(2, 30, 5)], [2], 'sdb2:10'],
  ['grown', [partition(2, 20, 15)], [], 'sdb2:15'],
  ['grown past the disk', [partition(2, 20, 99), partition(3, 64, 1)], [], 'sdb2:44'],
])('a mounted partition is %s', (_, table, busy, left) => {
  expect([repartition(table), sizes()]).toEqual([busy, left]);
});

test('one mounted partition makes the disk busy, but not its sibling', () => {
  const busy = () => ['sdb', 'sdb1', 'sdb2'].filter((name) => isBusy(disk.machine, deviceNamed(disk.machine, name)!));
  expect(busy()).toEqual(['sdb', 'sdb2']);
  unmountTree(disk.world, disk.machine, '/mnt');
  expect(busy()).toEqual([]);
});

test('an unplugged disk loses its partitions, and keeps its name until it is unmounted', () => {
  unplugDisk(disk.world, disk.machine, 'sdb');
  expect([sizes(), freeScsiNames(disk.machine, 1)]).toEqual(['', ['sdc']]);
  unmountTree(disk.world, disk.machine, '/mnt');
  expect(freeScsiNames(disk.machine, 1)).toEqual(['sdb']);
});

test('the remaining path to a disk takes over its links', () => {
  const owner = () => findDevice(disk.machine, '/dev/disk/by-partuuid/p1')?.name;
  addDisk(disk, 'sdc', 'sdb');
  expect(owner()).toBe('sdc1');
  removeDevices(disk.world, disk.machine, ['sdc']);
  expect(owner()).toBe('sdb1');
});

// The expectations are what real kernels did: see two-writers-xfs and two-writers-ext4 in test/recordings/kernels.

import { expect, test } from 'vitest';
import { writeFile } from '../machine/files';
import { runFor } from '../machine/testing';
import { reread } from './cache';
import { overwrittenContent } from './direct-read';
import { unmountTree } from './mount';
import { mountDisk, sharedMount } from './testing';

type Node = 'node1' | 'node2';

/** Both nodes have read the files `kept` and `log`. */
function twoWriters(type = 'xfs') {
  const mount = sharedMount(type);
  const { kernel, on, sync } = mount;

  const save = (node: Node, name: string, text: string, append = false) => {
    runFor(kernel, 1000);
    on(node, ({ world, machine }) => void writeFile(machine, `/mnt/${name}`, text, { time: world.now, append }));
    sync(node);
  };
  const unmount = (node: Node) => on(node, ({ world, machine }) => unmountTree(world, machine, '/mnt'));
  const dropCaches = (node: Node) => on(node, (disk) => reread({ ...disk, device: 'vdb' }));

  unmount('node2');
  save('node1', 'kept', 'kept');
  save('node1', 'log', 'opened');
  on('node2', (disk) => mountDisk(disk));
  return { ...mount, save, unmount, dropCaches };
}

/** Each node has created two files and appended to the log, node2 last. */
function clashed(type?: string) {
  const mount = twoWriters(type);
  for (const node of ['node1', 'node2'] as const) {
    mount.save(node, `${node}-a`, `a of ${node}`);
    mount.save(node, `${node}-b`, `b of ${node}`);
    mount.save(node, 'log', ` ${node}`, true);
  }
  return mount;
}

const OF_NODE2 = { kept: 'kept', log: 'opened node2', 'node2-a': 'a of node2', 'node2-b': 'b of node2' };
const MIXED = { kept: 'kept', log: 'opened node2', 'node1-a': 'a of node2', 'node1-b': 'b of node2' };

test.each(['xfs', 'ext4'])('on %s, the disk has the last writer’s files, and neither node notices', (type) => {
  const { read, failure, storedFiles } = clashed(type);

  expect(storedFiles()).toEqual(OF_NODE2);
  expect([read('node1', 'node1-a'), failure('node1'), failure('node2')]).toEqual(['a of node1', undefined, undefined]);
});

test.each<[Node, Node, number, object]>([
  ['node1', 'node2', 0, OF_NODE2],
  ['node2', 'node1', 0, MIXED],
  ['node2', 'node1', 60_000, OF_NODE2],
])('the names when %s unmounts before %s, %i ms after the writes', (first, last, delay, files) => {
  const { kernel, on, unmount, storedFiles } = clashed();
  runFor(kernel, delay);
  unmount(first);
  unmount(last);

  expect(on('node1', (disk) => mountDisk(disk))).toBe('mounted');
  expect(storedFiles()).toEqual(files);
});

test('a later write of the first node brings back its names, but not its data', () => {
  const { save, storedFiles, stored } = clashed();
  save('node1', 'later', 'later');

  expect(storedFiles()).toEqual({ ...MIXED, later: 'later' });
  expect(stored().contention?.overwritten).toEqual(['a of node1', 'b of node1', 'opened node1']);
});

test('on ext4, the order of the unmounts does not matter', () => {
  const { unmount, storedFiles } = clashed('ext4');
  unmount('node2');
  unmount('node1');

  expect(storedFiles()).toEqual(OF_NODE2);
});

test('on ext4, a later write of the first node brings back its new files, in place of the other’s', () => {
  const { save, storedFiles } = clashed('ext4');
  save('node1', 'later', 'later');

  expect(storedFiles()).toEqual({ ...MIXED, 'node1-a': 'a of node1', 'node1-b': 'b of node1', later: 'later' });
});

test.each<[Node, Node, string | undefined]>([
  ['node1', 'node2', undefined],
  ['node2', 'node1', 'block'],
])('on ext4, the bitmap that is wrong when %s unmounts before %s', (first, last, bitmap) => {
  const { unmount, stored } = clashed('ext4');
  unmount(first);
  unmount(last);

  expect(stored().wrongBitmap).toBe(bitmap);
});

test('a file keeps its length when its block is overwritten', () => {
  const { save, storedFiles } = twoWriters();
  save('node1', 'long', 'a long line');
  save('node1', 'short', 'ab');
  save('node2', 'first', 'first');
  save('node2', 'second', 'second');
  save('node1', 'later', 'later');

  expect(storedFiles()).toMatchObject({ long: 'first\0\0\0\0\0\0', short: 'se' });
});

test('a writer that reads the disk again keeps its names, and finds the other’s data', () => {
  const { on, read, dropCaches } = clashed();
  expect(on('node1', ({ world, machine }) => overwrittenContent(world, machine, '/mnt/node1-a'))).toBe('a of node2');

  dropCaches('node1');
  expect([read('node1', 'node1-b'), read('node1', 'node2-b')]).toEqual(['b of node2', undefined]);
});

test('a mount that writes nothing overwrites nothing', () => {
  const { save, unmount, storedFiles, stored } = twoWriters();
  save('node1', 'a', 'a');
  unmount('node2');
  save('node1', 'b', 'b');

  expect([storedFiles(), stored().contention]).toEqual([{ kept: 'kept', log: 'opened', a: 'a', b: 'b' }, undefined]);
});

test('the next sole mount leaves no trace of the loss', () => {
  const { on, unmount, stored } = clashed();
  unmount('node1');
  unmount('node2');
  on('node1', (disk) => mountDisk(disk));

  expect([stored().contention, stored().damage]).toEqual([undefined, undefined]);
});

import { expect, test } from 'vitest';
import { ioFailure, type Place, readContent } from './io';
import { overwritten, within } from './medium';
import { asBytes, bytesAt, readBytes, writeRaw } from './raw';
import { addDisk, bareNodes, breakDisk, formatDisk, MIB, readText, writeText } from './testing';

const LETTERS = bytesAt(2, 'abcdef');

test('overwriting any range changes those bytes and no others', () => {
  const before = '\0\0abcdef\0\0';
  for (let start = 0; start < 10; start++)
    for (let end = start + 1; end <= 10; end++)
      for (const fill of ['x', '\0']) {
        const text = fill.repeat(end - start);
        const after = overwritten(LETTERS, { start, end }, bytesAt(start, text));
        expect(asBytes(after, { start: 0, end: 10 })).toBe(before.slice(0, start) + text + before.slice(end));
      }
});

test.each([
  [511, 0],
  [512, 1],
  [1023, 1],
  [1024, 0],
])('a structure at %i is found %i times in the second sector', (offset, count) => {
  expect(within([{ offset, content: { kind: 'raid', events: 1 } }], { start: 512, end: 1024 })).toHaveLength(count);
});

function concatenation() {
  const { node1 } = bareNodes();
  const first = addDisk(node1, 'vdb');
  const second = addDisk(node1, 'vdc');
  const segments = [
    { device: 'vdb', start: 1024, size: 4 },
    { device: 'vdc', start: 2048, size: 4 },
  ];
  const whole: Place = { ...node1, device: { ...first.device, size: 8, backing: { driver: 'linear', segments } } };
  return { first, second, whole };
}

test('a write is split among the segments, and ends with the device', () => {
  const { first, second, whole } = concatenation();
  writeText(whole, 'abcdefgh', 1);
  expect([readText(first, 1025), readText(second, 2048)]).toEqual(['abc', 'defg']);
  expect(readBytes(whole, { start: 0, end: 8 })).toBe('\0abcdefg');
});

test.each(['blocked', 'EIO', 'EROFS'] as const)('%s on a later segment reaches the writer', (fault) => {
  const { second, whole } = concatenation();
  const repair = breakDisk(second, fault);
  expect(writeText(whole, 'abcdefgh')).toBe(fault);
  expect(ioFailure(whole, 'read')).toBe(fault === 'EROFS' ? undefined : fault);

  repair();
  expect(readText(second, 2048)).toBeUndefined();
});

test.each([
  [MIB - 1, true],
  [MIB, false],
])('a raw write at %i damages a file system of 1 MiB: %s', (start, isDamaged) => {
  const disk = addDisk(bareNodes().node1, 'vdb');
  formatDisk(disk, 'xfs', { size: MIB });
  writeRaw(disk, { start, end: start + 1 }, []);
  expect(!!readContent(disk, 'filesystem')!.damage).toBe(isDamaged);
});

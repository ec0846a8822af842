import { expect, test } from 'vitest';
import { readQuantity } from '../../machine/quantity';
import {
  dnfSize,
  formatSize,
  freeSize,
  gnuBinary,
  gnuDecimal,
  headCount,
  imageSize,
  libguestfsSize,
  libvirtSize,
  qemuSize,
  scpSize,
  systemdSize,
  truncateSize,
  utilLinuxSize,
} from './size';

test.each([
  ['10M', 10_485_760],
  ['10MB', 10_000_000],
  ['10MiB', 10_485_760],
  ['5mB', 5_000_000],
  ['10k', 10_240],
  ['1KB', 1000],
  ['7', 7],
  ['1.5M', undefined],
  ['1x', undefined],
  ['x', undefined],
  ['', undefined],
  ['1R', undefined],
  ['10b', undefined],
  ['1M1', undefined],
])('truncate -s %s', (text, bytes) => {
  expect(readQuantity(text, truncateSize)).toBe(bytes);
});

test('head knows blocks, libguestfs decimals', () => {
  expect(readQuantity('10b', headCount)).toBe(5120);
  expect(readQuantity('3w', headCount)).toBeUndefined();
  expect(readQuantity('1.5g', imageSize)).toBe(1_610_612_736);
  expect(readQuantity('1.5x', imageSize)).toBeUndefined();
  expect(['2000', '2KB', '2KiB', '2bytes', '2G', '2foo'].map((text) => readQuantity(text, libvirtSize))).toEqual([
    2_048_000,
    2000,
    2048,
    2,
    2 ** 31,
    undefined,
  ]);
});

/** What `ls -lh`, `ls -l --si` and `fincore` print for files of these sizes. */
test.each([
  [0, '0', '0', '0B'],
  [1, '1', '1', '1B'],
  [1023, '1023', '1.1k', '1023B'],
  [1024, '1.0K', '1.1k', '1K'],
  [1025, '1.1K', '1.1k', '1K'],
  [1536, '1.5K', '1.6k', '1.5K'],
  [10_137, '9.9K', '11k', '9.9K'],
  [10_240, '10K', '11k', '10K'],
  [10_752, '11K', '11k', '10.5K'],
  [1_048_575, '1.0M', '1.1M', '1024K'],
  [1_073_741_823, '1.0G', '1.1G', '1024M'],
])('%i bytes', (bytes, binary, decimal, utilLinux) => {
  expect(formatSize(bytes, gnuBinary)).toBe(binary);
  expect(formatSize(bytes, gnuDecimal)).toBe(decimal);
  expect(formatSize(bytes, utilLinuxSize)).toBe(utilLinux);
});

test('other tools have their own idea', () => {
  expect(formatSize(8 * 2 ** 20, systemdSize)).toBe('8.0M');
  expect(formatSize(0, freeSize)).toBe('0B');
  expect(formatSize(6.94 * 2 ** 30, freeSize)).toBe('6.9Gi');
  expect(formatSize(364.9 * 2 ** 20, freeSize)).toBe('364Mi');
  expect(formatSize(28 * 1024, dnfSize)).toBe('28 k');
  expect(formatSize(9 * 2 ** 20, dnfSize)).toBe('9.0 M');
  expect(formatSize(30 * 2 ** 30, qemuSize)).toBe('30 GiB');
  expect(formatSize(1536 * 2 ** 20, qemuSize)).toBe('1.5 GiB');
  expect(formatSize(1000 * 2 ** 20, qemuSize)).toBe('0.977 GiB');
  expect(formatSize(30 * 2 ** 30, libguestfsSize)).toBe('30.0G');
  expect(formatSize(9999, scpSize)).toBe('9999  ');
  expect(formatSize(10_240, scpSize)).toBe('10KB');
});

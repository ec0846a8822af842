import { expect, test } from 'vitest';
import type { RawDevice } from '../../storage-utils/raw-device';
import { SECTOR } from '../label';
import { readLocation, showByte, type Unit } from './units';
import recorded from './units.recorded.json';

const disk = { device: { size: 20 * 2 ** 30 } } as RawDevice;

test.each(recorded.ends)('in the unit %s, parted reads the end %s as %s', (unit, text, answer) => {
  const location = readLocation(disk, 'DISK', text, unit as Unit, true);
  expect(typeof location === 'string' ? location : `${location.sector}s`).toBe(answer);
});

test.each(Object.entries(recorded.shown))('sector %s is printed as parted prints it', (sector, texts) => {
  expect(recorded.units.map((unit) => showByte(disk, Number(sector) * SECTOR, unit as Unit))).toEqual(texts);
});

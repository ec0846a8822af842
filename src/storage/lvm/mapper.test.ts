// The expectations come from lvmraid(7), lvconvert(8) and pvmove(8).

import { describe, expect, test } from 'vitest';
import type { Area, VolumeGroup } from '../../world/lvm';
import { ioFailure, writeContent } from '../io';
import { bytesAt } from '../raw';
import { breakDisk, type DiskFault, MIB, passTime, readText, writeText } from '../testing';
import { setImages } from './layout';
import { deviceOf, extentsPlace, raidPlace } from './mapper';
import { freeAreas, writeGroup } from './metadata';
import { onCopied } from './move-completion';
import { markCurrent } from './raid';
import { CHUNK } from './snapshot';
import { testGroup, testVolume } from './testing';

const area = (pv: string, start: number, extents = 1): Area => ({ pv, start, extents });

test('an LV takes its extents in the order of its segments, and the rest stays free', () => {
  const lv = testVolume('my-lv', [area('vdb', 5, 2), area('vdb', 1)]);
  const { vg, vdb, activate } = testGroup(lv);
  const volume = activate(lv);
  writeText(volume, 'first');
  writeText(volume, 'last', 2 * MIB);

  expect(volume.device).toMatchObject({ mapping: 'vg-my--lv', size: 3 * MIB });
  expect([readText(vdb, 6 * MIB), readText(vdb, 2 * MIB)]).toEqual(['first', 'last']);
  expect(freeAreas(vg, vg.pvs[0]!)).toEqual([area('vdb', 0), area('vdb', 2, 3), area('vdb', 7, 3)]);
});

describe.each([
  ['vdb', 'vdc'],
  ['vdc', 'vdb'],
] as const)('raid1 with a fault on %s', (faulty, sound) => {
  function mirror() {
    const lv = testVolume('lv', []);
    setImages(
      lv,
      ['vdb', 'vdc'].map((pv) => ({ data: [area(pv, 1)], metadata: [area(pv, 0)] })),
    );
    const made = testGroup(lv);
    markCurrent(raidPlace(made.host, made.group, lv), [true, true]);
    return { volume: made.activate(lv), refresh: () => made.activate(lv), bad: made[faulty], good: made[sound] };
  }

  test('waits for a disk that hangs', () => {
    const { volume, bad } = mirror();
    breakDisk(bad, 'blocked');
    expect(writeText(volume, 'new')).toBe('blocked');
  });

  test.each(['EIO', 'EROFS'] as const)('keeps a write that met %s, and copies it at a refresh', (fault) => {
    const { volume, refresh, bad, good } = mirror();
    writeText(volume, 'old');
    const repair = breakDisk(bad, fault);
    writeText(volume, 'new');
    repair();
    expect(readText(volume)).toBe('new');

    refresh();
    breakDisk(good, 'EIO');
    expect(readText(volume)).toBe('new');
    breakDisk(bad, 'EIO');
    expect(ioFailure(volume, 'read')).toBe('EIO');
  });
});

describe('a snapshot', () => {
  /** Its store has room for two chunks. */
  function snapshotted() {
    const lv = testVolume('lv', [area('vdb', 0)]);
    const copy = testVolume('copy', [area('vdc', 0)], { origin: 'lv' });
    const { host, group, activate, rescan } = testGroup(lv, copy);
    writeText(extentsPlace(host, group, lv), 'old');
    writeContent(extentsPlace(host, group, copy), { kind: 'exceptions', extents: bytesAt(0, 'old'), used: 0 });
    const places = { origin: activate(lv), snapshot: activate(copy) };
    deviceOf(host.machine, group.vg, copy, '-cow')!.size = 2 * CHUNK;

    const merge = () => {
      copy.merging = true;
      activate(lv);
    };
    return { places, merge, rescan };
  }

  test.each(['origin', 'snapshot'] as const)('becomes invalid when writes to the %s overflow it', (written) => {
    const { places } = snapshotted();
    for (const chunk of [1, 2]) writeText(places[written], 'new', chunk * CHUNK);
    expect(readText(places.snapshot)).toBe('old');
    expect(Object.values(places).filter((place) => readText(place, CHUNK))).toHaveLength(1);

    writeText(places[written], 'new', 3 * CHUNK);
    expect([ioFailure(places.snapshot, 'read'), readText(places.origin)]).toEqual(['EIO', 'old']);
  });

  test.each([
    [null, 'old', 1],
    ['origin', 'new', 2],
    ['snapshot', 'new', 2],
  ] as const)('is merged only if nothing is open (open: %s)', (open, text, count) => {
    const { places, merge, rescan } = snapshotted();
    writeText(places.origin, 'new');
    if (open) places[open].device.holder = 'target';
    merge();
    expect([readText(places.origin), rescan().groups[0]?.vg.lvs.length]).toEqual([text, count]);
  });
});

test.each<[Partial<VolumeGroup>, DiskFault | null, string]>([
  [{}, null, 'vdc'],
  [{}, 'blocked', 'vdc'],
  [{}, 'EROFS', 'vdb'],
  [{ systemId: 'other' }, null, 'vdb'],
  [{ exported: true }, null, 'vdb'],
])('after a change of %j and the fault %s, a move leaves the data on %s', (change, fault, pv) => {
  const lv = testVolume('lv', [area('vdb', 0)]);
  const { host, vg, group, vdc, activate, rescan } = testGroup(lv);
  const reserved = [area('vdc', 3)];
  vg.moves = [{ name: 'pvmove0', source: 'vdb', reserved, volumes: [{ uuid: 'lv', segments: reserved }] }];
  const volume = activate(lv);
  writeText(volume, 'kept');
  Object.assign(vg, change);
  writeGroup(host, group);

  const wait = () => passTime(host.world, { 'lvm.copied': (_, copy) => onCopied(host, copy) }, 1000);
  const repair = fault && breakDisk(vdc, fault);
  wait();
  repair?.();
  wait();
  expect([readText(volume), volume.device.below]).toEqual(['kept', [pv]]);
  expect(rescan().groups[0]?.vg.lvs[0]?.segments).toMatchObject([{ pv }]);
});

// The expectations come from lvm.conf(5), lvmdevices(8) and lvmautoactivation(7).

import { describe, expect, test } from 'vitest';
import type { BlockDevice } from '../../world/storage';
import { addDisk, breakDisk, MIB, putFile } from '../testing';
import { autoactivate } from './autoactivation';
import { activeVolumes } from './mapper';
import { writeGroup } from './metadata';
import type { Scanned } from './scan';
import { testGroup, testVolume } from './testing';

const names = (pvs: readonly Scanned[]) => pvs.map(({ device }) => device.name).join(' ');

test.each([
  ['filter=["r|vdb|"]', 'vdc'],
  ['filter=["a|vdb|"]', 'vdb vdc'],
  ['filter=["a|^/dev/vdb|", "r|.*|"]', 'vdb'],
  ['filter=["r|.*|", "a|vdb|"]', ''],
  ['filter=["a|by-id/.*vdc|", "r|.*|"]', 'vdc'],
  ['filter=["r|^/dev/vdb|"]', 'vdc'],
  ['global_filter=["r|vdb|"] filter=["a|vdb|"]', 'vdc'],
])('%s shows "%s"', (settings, shown) => {
  expect(names(testGroup().rescan(`devices { ${settings} }`).pvs)).toBe(shown);
});

test.each([
  ['IDTYPE=devname IDNAME=/dev/vdb PVID=vdb', 'filter=["r|.*|"]', 'vdb'],
  ['IDTYPE=devname IDNAME=/dev/vdb PVID=vdc', '', 'vdc'],
  ['#IDTYPE=devname IDNAME=/dev/vdb PVID=vdb', '', ''],
  ['IDTYPE=sys_wwid IDNAME=naa.6001 DEVNAME=/dev/vdb', '', 'vdc'],
  ['IDTYPE=sys_wwid IDNAME=naa.6001 PART=1', '', ''],
  ['', 'use_devicesfile=0', 'vdb vdc'],
  ['', 'devicesfile=""', 'vdb vdc'],
])('the devices file "%s" with "%s" shows "%s"', (line, settings, shown) => {
  const { host, vdc, rescan } = testGroup();
  vdc.device.drive = { vendor: 'LIO-ORG', wwn: '6001' };
  putFile(host, '/etc/lvm/devices/system.devices', line);
  expect(names(rescan(`devices { use_devicesfile=1 ${settings} }`).pvs)).toBe(shown);
});

test.each<[Partial<BlockDevice>, string, string, string]>([
  [{}, '', 'vdb vdc', 'vdd'],
  [{ size: 2 * MIB }, '', 'vdb vdc', 'vdd'],
  [{ size: 2 * MIB - 512 }, '', 'vdb vdc', ''],
  [{ type: 'lvm' }, '', 'vdb vdc', ''],
  [{ type: 'lvm' }, 'scan_lvs=1', 'vdb vdc', 'vdd'],
  [{ type: 'mpath', below: ['vdb'] }, '', 'vdc vdd', ''],
])('a second view of a PV with %j and "%s"', (fields, settings, used, duplicates) => {
  const { host, rescan } = testGroup();
  Object.assign(addDisk(host, 'vdd', 'vdb').device, fields);
  const found = rescan(`devices { ${settings} }`);
  expect([names(found.pvs), names(found.duplicates)]).toEqual([used, duplicates]);
});

test('of two duplicates, the one under an active LV is used', () => {
  const lv = testVolume('lv', [{ pv: 'vdc', start: 0, extents: 1 }]);
  const { host, activate, rescan } = testGroup(lv);
  activate(lv);
  addDisk(host, 'sdb', 'vdc');
  expect(names(rescan().duplicates)).toBe('sdb');
});

describe.each(['vdb', 'vdc'] as const)('a change of the metadata', (disk) => {
  test(`holds although ${disk} has missed it`, () => {
    const { host, vg, group, rescan } = testGroup();
    group.devices.delete(disk);
    vg.systemId = 'new';
    writeGroup(host, group);
    expect(rescan().groups).toMatchObject([{ vg: { systemId: 'new' } }]);
  });

  test(`is made nowhere if ${disk} refuses it`, () => {
    const { host, vg, group, rescan, ...disks } = testGroup();
    breakDisk(disks[disk], 'EROFS');
    vg.systemId = 'new';
    expect(writeGroup(host, group)?.name).toBe(disk);
    expect(rescan().groups).toMatchObject([{ vg: { systemId: '' } }]);
  });
});

test.each<[string, string, Partial<BlockDevice>, string[]]>([
  ['an unrelated disk', 'vdd', {}, ['vdb', 'vdc']],
  ['a duplicate PV', 'vdb', {}, []],
  ["a device with one LV's name", 'vdd', { mapping: 'vg-vdb' }, ['vdc']],
])('autoactivation beside %s', (_, image, fields, active) => {
  const { host, vg } = testGroup(...['vdb', 'vdc'].map((pv) => testVolume(pv, [{ pv, start: 0, extents: 1 }])));
  Object.assign(host.machine.packages, { lvm2: {} });
  Object.assign(addDisk(host, 'vdd', image).device, fields);
  autoactivate(host, ['vdd', 'vdc']);
  expect(activeVolumes(host.machine, vg).map(({ name }) => name)).toEqual(active);
});

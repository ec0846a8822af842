// The expectations come from lvm.conf(5), lvmsystemid(7) and lvmautoactivation(7).
import { expect, test } from 'vitest';
import { loneMachine } from '../../machine/testing';
import type { LogicalVolume, VolumeGroup } from '../../world/lvm';
import { whyIgnored } from './autoactivation';
import { Config } from './config';
import { parseText } from './text';
import { isAutomatic, isListed, isReadOnly } from './volume-lists';

const { machine } = loneMachine();
const configOf = (text: string) => new Config(machine, parseText(text));
const VG = { name: 'vg', tags: ['red'], autoactivation: true, systemId: '' } as VolumeGroup;
const LV = { name: 'lv', tags: ['blue'], autoactivation: true, writable: true } as LogicalVolume;

test.each([
  ['[]', '', false],
  ['["other", "vg"]', '', true],
  ['["vg2"]', '', false],
  ['["lv"]', '', false],
  ['["vg/lv"]', '', true],
  ['["vg/other"]', '', false],
  ['["@red"]', '', true],
  ['["@blue"]', '', true],
  ['["@*"]', 'tags { green {} }', false],
  ['["@*"]', 'tags { blue {} }', true],
])('the list %s %s', (list, hostTags, matches) => {
  const named = (name: string) => configOf(`activation { ${name} = ${list} } ${hostTags}`);
  expect(isListed(named('volume_list'), 'volume_list', VG, LV)).toBe(matches);
  expect(isAutomatic(named('auto_activation_volume_list'), VG, LV)).toBe(matches);
  expect(isReadOnly(named('read_only_volume_list'), VG, LV)).toBe(matches);
});

test('without lists, the metadata decides', () => {
  const config = configOf('');
  expect(isAutomatic(config, VG, LV)).toBe(true);
  expect(isAutomatic(config, { ...VG, autoactivation: false }, LV)).toBe(false);
  expect(isAutomatic(config, VG, { ...LV, autoactivation: false })).toBe(false);
  expect(isReadOnly(config, VG, LV)).toBe(false);
  expect(isReadOnly(config, VG, { ...LV, writable: false })).toBe(true);
});

test.each<[string, Partial<VolumeGroup>, string | undefined]>([
  ['node1', {}, undefined],
  ['node1', { systemId: 'node1' }, undefined],
  ['node1', { systemId: 'node10' }, 'ignore foreign VG'],
  ['node1', { systemId: 'extra' }, undefined],
  ['', { systemId: 'extra' }, 'ignore foreign VG'],
  ['node1', { cluster: 'trio' }, 'ignore shared VG'],
  ['node1', { exported: true }, 'ignore exported VG'],
])('at boot, the host "%s" meets a VG with %j', (id, fields, reason) => {
  const config = configOf(
    `global { system_id_source="lvmlocal" } local { system_id="${id}" extra_system_ids=["extra"] }`,
  );
  expect(whyIgnored(config, { vg: { ...VG, ...fields }, devices: new Map() })).toBe(reason);
});

// The expectations come from targetcli(8) and saveconfig.json(5).

import { expect, test } from 'vitest';
import { testSan } from '../../../servers/iscsid/testing';
import { type BackstoreRequest, createBackstore } from '../../../servers/lio/backstores';
import { allGroups, lioOf, openLio } from '../../../servers/lio/state';
import { unplugDisk } from '../../../storage/disks';
import { addDisk, bareNodes, MIB } from '../../../storage/testing';
import { clearConfig, restoreConfig, UnreadableConfigError } from './restore';
import { savedText } from './saved-form';

test.each<Omit<BackstoreRequest, 'name'>>([
  { plugin: 'block', path: '/dev/vdb' },
  { plugin: 'block', path: '/dev/vdb', readOnly: true },
  { plugin: 'fileio', path: '/srv/a', size: MIB },
  { plugin: 'fileio', path: '/srv/a', size: MIB, writeBack: true },
])('saving and restoring keeps %j, and its serial number', (request) => {
  const { world, machine } = addDisk(bareNodes().node1, 'vdb');
  const backstore = createBackstore(world, machine, { name: 'disk', ...request });
  expect(restoreConfig(world, machine, savedText(lioOf(machine)), { clears: true })).toEqual([]);
  expect(lioOf(machine).backstores).toEqual([backstore]);
});

test.each([
  ['vdb', 1],
  ['vdc', 0],
])('without %s, LUN %i is still restored under its number', (disk, index) => {
  const { world, server } = testSan();
  const text = savedText(lioOf(server));
  unplugDisk(world, server, disk);
  expect(restoreConfig(world, server, text, { clears: true })).toHaveLength(3);
  expect(allGroups(lioOf(server))).toMatchObject([{ luns: [{ index }], acls: [{ luns: [{ index, lun: index }] }] }]);
});

test('a refused restoration changes nothing', () => {
  const { world, server, target } = testSan();
  const text = savedText(lioOf(server));
  expect(() => restoreConfig(world, server, text.slice(0, 50), { clears: true })).toThrow(UnreadableConfigError);
  for (const choice of [{ backstore: 'vdb' }, { target: target.wwn }])
    expect(() => restoreConfig(world, server, text, { clears: false, ...choice })).toThrow('not restoring');
  expect(savedText(lioOf(server))).toBe(text);
});

test.each([
  [{}, [0, 0, undefined]],
  [{ backstore: 'vdb' }, [1, 1, '1']],
  [{ target: 'iqn.2024-05.com.example:store' }, [2, 0, '1']],
])('clearing %j leaves the rest', (choice, left) => {
  const { server } = testSan();
  const lio = openLio(server);
  lio.discovery.enable = '1';
  clearConfig(server, choice);
  expect([lio.backstores.length, lio.targets.length, lio.discovery.enable]).toEqual(left);
});

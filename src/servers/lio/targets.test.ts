// The expectations come from targetcli(8).

import { beforeEach, expect, test } from 'vitest';
import { makeDirectory } from '../../machine/files';
import { WHOLE } from '../../storage/medium';
import { bytesAt } from '../../storage/raw';
import { MIB, readText, writeText } from '../../storage/testing';
import type { Registration } from '../../world/lio';
import { testSan } from '../iscsid/testing';
import { saveReservations } from './aptpl';
import { type BackstoreRequest, createBackstore, deleteBackstore, isBlank, writeStore } from './backstores';
import { configDirectory, lioOf } from './state';
import {
  createAcl,
  createGroup,
  createLun,
  createPortal,
  createTarget,
  deleteTarget,
  indexes,
  mapLun,
} from './targets';

const PORTAL = { address: '192.168.90.12', port: 3260 };
let san: ReturnType<typeof testSan>;

beforeEach(() => {
  san = testSan();
});

const store = (request: Partial<BackstoreRequest>) =>
  createBackstore(san.world, san.server, { plugin: 'block', name: 'new', ...request });

test.each<[string, () => unknown, string]>([
  ['a target twice', () => createTarget(san.server, san.target.wwn.toUpperCase()), 'exists'],
  ['a portal group twice', () => createGroup(san.target, 1), 'exists'],
  ['an ACL twice', () => createAcl(san.group, san.acl.wwn), 'exists'],
  ['a LUN twice', () => createLun(san.world, san.group, 'block/vdb', 1), 'exists'],
  ['a mapped LUN twice', () => mapLun(san.world, san.acl, 1, 5), 'exists'],
  ['LUN 65536', () => createLun(san.world, san.group, 'block/vdb', 65_536), '0 to 65535'],
  [
    'a portal in two groups',
    () => createPortal(san.world, san.server, san.target, createGroup(san.target), PORTAL),
    'Could not create',
  ],
  ['a backstore twice', () => store({ name: 'vdb' }), 'exists'],
  ['a device twice', () => store({ path: '/dev/vdb' }), 'in use'],
  ['a file without a size', () => store({ plugin: 'fileio', path: '/srv/a' }), 'size needed'],
])('%s is refused', (_, make, message) => expect(make).toThrow(message));

test('a shared portal listens until its last target is deleted', () => {
  const { world, server, target } = san;
  const other = createTarget(server, `${target.wwn}2`);
  createPortal(world, server, other, createGroup(other), PORTAL);
  deleteTarget(server, target);
  expect(server.network.sockets).toMatchObject([PORTAL]);
  deleteTarget(server, other);
  expect(server.network.sockets).toEqual([]);
});

test('deleting a backstore frees its device and its LUN, and keeps its data', () => {
  const { world, server, group, acl, first } = san;
  writeText(first.place, 'kept');
  deleteBackstore(server, lioOf(server).backstores.find(({ name }) => name === 'vdb')!);
  expect([indexes(group.luns), indexes(acl.luns), readText(first.place)]).toEqual([[1], [1], 'kept']);
  expect(createLun(world, group, store({ path: '/dev/vdb' }).id).index).toBe(0);
});

test.each<[Partial<BackstoreRequest>, boolean, boolean]>([
  [{ plugin: 'fileio', path: '/srv/a' }, true, true],
  [{ plugin: 'ramdisk' }, true, false],
  [{ plugin: 'ramdisk', nullio: true }, false, false],
])('%j keeps a write: %s, and has it when made again: %s', (request, ...expected) => {
  const open = () => ({ world: san.world, machine: san.server, backstore: store({ size: MIB, ...request }) });
  const first = open();
  writeStore(first, WHOLE, bytesAt(0, 'data'));
  const isKept = !isBlank(first);
  deleteBackstore(san.server, first.backstore);
  expect([isKept, !isBlank(open())]).toEqual(expected);
});

test('persistent reservations come back with their paths and 64-bit keys, for that disk only', () => {
  const backstore = store({ plugin: 'ramdisk' });
  const registrations: Registration[] = [
    { initiator: 'a', isid: '01', target: 'x', tag: 1, key: '10' },
    { initiator: 'b', isid: '02', target: 'y', tag: 2, key: 'fedcba9876543211', holder: true },
  ];
  backstore.reservations = { generation: 0, persistent: true, type: 6, registrations };
  makeDirectory(san.server, `${configDirectory(san.server)}/pr`, { time: 0, parents: true });
  saveReservations(san.world, san.server, backstore);
  deleteBackstore(san.server, backstore);

  expect(store({ plugin: 'ramdisk', name: 'renamed', serial: backstore.serial }).reservations).toEqual(
    backstore.reservations,
  );
  expect(store({ plugin: 'ramdisk' }).reservations.registrations).toEqual([]);
});

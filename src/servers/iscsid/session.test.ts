// The expectations come from open-iscsi's README, iscsid.conf and the exit statuses in iscsiadm(8).

import { beforeEach, expect, test } from 'vitest';
import { schedule } from '../../kernel/events';
import { readFileIfThere } from '../../machine/files';
import { deviceNamed } from '../../storage/devices';
import { placeOf } from '../../storage/io';
import { breakDisk, cutLink, DISK_SIZE, MIB, readText, writeText } from '../../storage/testing';
import type { Settings } from '../../world/lio';
import { openLio } from '../lio/state';
import { deleteAcl, deleteLun } from '../lio/targets';
import { rescan } from './disks';
import { logOut } from './session';
import { type Held, sessionsOf } from './state';
import { testSan } from './testing';

let san: ReturnType<typeof testSan>;

beforeEach(() => {
  san = testSan();
});

const write = (disk = 'sdb') => writeText(placeOf(san.world, san.machine, disk), disk) ?? 'written';
const lunsOf = ({ session }: Held) => session.disks.map(({ lun }) => lun);

function cut(ms: number): void {
  cutLink(san.world, 'node1', 'node2');
  san.wait(ms);
}

function heal(ms: number): void {
  san.world.faults = [];
  san.wait(ms);
}

function tell(path: string, text: string): void {
  schedule(san.world, 0, 'kernel.told', { machine: 'node1', path, text: `${text}\n` });
  san.wait(0);
}

test.each<[string, () => unknown, number]>([
  ['no ACL', () => san.group.acls.pop(), 24],
  ['no CHAP secret', () => Object.assign(san.group.attributes, { authentication: '1' }), 24],
  ['no such target', () => openLio(san.server).targets.pop(), 19],
])('a first login with %s fails at once', (_, fault, status) => {
  fault();
  san.open();
  expect(san.machine.iscsi).toMatchObject({ sessions: [], failures: { 1: status } });
});

test.each<[Settings, number]>([
  [{}, 120_000],
  [{ 'node.session.initial_login_retry_max': '2', 'node.conn[0].timeo.login_timeout': '9' }, 18_000],
])('a first login with %j times out after %i ms', (settings, ms) => {
  san.group.enabled = false;
  const { session } = san.open(settings);
  san.wait(ms - 1);
  expect(sessionsOf(san.machine)).toEqual([session]);
  san.wait(1);
  expect(san.machine.iscsi).toMatchObject({ sessions: [], failures: { 1: 8 } });
});

test.each<[Settings, number]>([
  [{ 'iface.net_ifacename': 'eth1' }, 1],
  [{ 'iface.net_ifacename': 'eth0' }, 0],
  [{ 'iface.initiatorname': 'iqn.2024-05.com.example:other' }, 0],
])('an interface with %j gets %i sessions', (settings, count) => {
  san.open(settings);
  expect(san.group.sessions).toHaveLength(count);
});

test.each([
  [0, 'blocked', 'running'],
  [10_000, 'blocked', 'blocked'],
  [16_999, 'blocked', 'blocked'],
  [17_000, 'EIO', 'transport-offline'],
])('with a recovery_tmo of 7, a write after %i ms of silence is %s', (ms, answer, state) => {
  san.open();
  tell('/sys/class/iscsi_session/session1/recovery_tmo', '7');
  cut(ms);
  expect([write(), readFileIfThere(san.machine, '/sys/block/sdb/device/state')]).toEqual([answer, `${state}\n`]);
  heal(20_000);
  expect(write()).toBe('written');
});

test('a short outage leaves the connection alone', () => {
  san.open();
  cut(4000);
  heal(60_000);
  expect(san.group.sessions).toMatchObject([{ sid: 1 }]);
});

test('other changes of the network do not put the ping timeout off', () => {
  const { session } = san.open();
  cut(6000);
  san.wait(4000);
  expect(session.state).toBe('FAILED');
});

test('a session works without iscsid, but does not recover', () => {
  san.open();
  delete san.machine.iscsi!.daemon;
  expect(write()).toBe('written');
  cut(11_000);
  heal(60_000);
  expect(write()).toBe('blocked');
});

test('a session outlasts rejected logins, and comes back with its ACL', () => {
  san.open();
  deleteAcl(san.server, san.group, san.acl.wwn);
  san.wait(10_000);
  expect(write()).toBe('blocked');
  san.group.acls.push(san.acl);
  san.wait(5000);
  expect(write()).toBe('written');
});

test('a logout removes the disks of that session only', () => {
  const first = san.open();
  san.open();
  logOut(first);
  san.wait(0);
  expect(['sdb', 'sdc', 'sdd'].map(write)).toEqual(['EIO', 'EIO', 'written']);
  expect(san.group.sessions).toMatchObject([{ sid: 2 }]);
});

test.each<[string, () => unknown, string]>([
  ['set offline', () => tell('/sys/block/sdb/device/state', 'offline'), 'EIO'],
  [
    'set running again',
    () => ['offline', 'running'].map((state) => tell('/sys/block/sdb/device/state', state)),
    'written',
  ],
  ['deleted', () => tell('/sys/block/sdb/device/delete', '1'), 'EIO'],
  ['unmapped', () => deleteLun(san.group, 0), 'EIO'],
  ['write-protected after the login', () => Object.assign(san.first.mapping, { readOnly: true }), 'EIO'],
  ['hanging on the target', () => breakDisk(san.first.place, 'blocked'), 'blocked'],
  ['read-only on the target', () => breakDisk(san.first.place, 'EROFS'), 'EIO'],
])('one of two disks is %s', (_, fault, answer) => {
  san.open();
  fault();
  expect(['sdb', 'sdc'].map(write)).toEqual([answer, 'written']);
  expect(readText(san.first.place)).toBe(answer === 'written' ? 'sdb' : undefined);
});

test('a LUN that is write-protected at the login becomes a read-only disk', () => {
  san.first.mapping.readOnly = true;
  san.open();
  expect(['sdb', 'sdc'].map(write)).toEqual(['EROFS', 'written']);
});

test.each([
  [6, '- - -', [0, 1]],
  [6, '0 0 0', [0]],
  [6, '- - 1', [1]],
  [7, '- - -', []],
])('a manual scan of host%i for "%s" finds %j', (host, text, luns) => {
  const held = san.open({ 'node.session.scan': 'manual' });
  tell(`/sys/class/scsi_host/host${host}/scan`, text);
  expect(lunsOf(held)).toEqual(luns);
});

test('a rescan finds new LUNs and sizes, and leaves the disk of a deleted LUN empty', () => {
  const held = san.open();
  san.first.place.device.size += MIB;
  san.exportDisk('vdd');
  deleteLun(san.group, 1);
  rescan(held);
  expect(held.session.disks.map(({ device }) => deviceNamed(san.machine, device)?.size)).toEqual([
    DISK_SIZE + MIB,
    0,
    DISK_SIZE,
  ]);
});

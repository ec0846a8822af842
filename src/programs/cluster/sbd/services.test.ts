// The expectations come from sbd(8).

import { describe, expect, test } from 'vitest';
import { isPending } from '../../../kernel/events';
import { placeInode } from '../../../machine/files';
import { placeFiles } from '../../../machine/packages/placement';
import { watchdogTimeLeft } from '../../../machine/watchdog';
import { devicePath } from '../../../storage/devices';
import { addDisk, bareNodes, breakDisk, passTime, putFile } from '../../../storage/testing';
import { parseXml } from '../../../xml/parse';
import { createDisk, DEFAULT_TIMEOUTS, writeSlot } from './disk';
import { packages } from './packages';
import { services } from './services';
import { configPath } from './settings';

const daemon = services.units!['sbd.service']!;
const PID = 9;

/** A quorate node whose sbd disks have a watchdog timeout of 8 s and a msgwait of 16 s. */
function sbdNode(diskCount: number, settings = '', policy = 'stop') {
  const { node1 } = bareNodes();
  const { world, machine } = node1;
  const disks = ['vdb', 'vdc', 'vdd'].slice(0, diskCount).map((name) => addDisk(node1, name));
  const paths = disks.map(({ device }) => devicePath(device));
  for (const path of paths) createDisk(world, machine, path, { ...DEFAULT_TIMEOUTS, watchdog: 8, msgwait: 16 });
  for (const entry of packages) placeFiles(machine, entry, 0);
  putFile(node1, configPath(machine), `SBD_DEVICE="${paths.join(';')}"\n${settings}`);
  placeInode(
    machine,
    '/dev/watchdog',
    { kind: 'character', major: 10, minor: 130, mode: 0o600, uid: 0, gid: 0, mtime: 0 },
    { time: 0 },
  );

  const quorum = { quorate: true, twoNode: false, waiting: false, members: [1] };
  const cib = parseXml(`<cib><configuration><crm_config><cluster_property_set>
    <nvpair name="no-quorum-policy" value="${policy}"/>
  </cluster_property_set></crm_config></configuration></cib>`);
  Object.assign(machine, { pacemaker: { cib }, corosync: { quorum, frozenSince: null, settings: { quorum: {} } } });

  let hasRebooted = false;
  const fateAfter = (seconds: number) => {
    passTime(
      world,
      {
        ...services.handlers,
        'machine.halted': () => {
          hasRebooted = true;
        },
      },
      1000 * seconds,
    );
    return hasRebooted || isPending(world, 'boot:node1') ? 'reset' : machine.power;
  };
  return {
    world,
    machine,
    quorum,
    fateAfter,
    start: () => daemon.start(world, machine, PID),
    lose: (count: number) => disks.slice(0, count).map((disk) => breakDisk(disk, 'EIO')),
    send: (message: string, node = 'node1') => writeSlot(world, machine, paths.at(-1)!, node, message),
  };
}

const DISKS_ONLY = 'SBD_PACEMAKER=no\nSBD_SYNC_RESOURCE_STARTUP=no';

describe('the start', () => {
  test.each([
    [1, 1, '', 'asynchronous'],
    [2, 1, '', 'starting'],
    [2, 2, '', 'asynchronous'],
    [3, 1, '', 'starting'],
    [3, 2, '', 'asynchronous'],
    [1, 0, 'SBD_WATCHDOG_DEV=/dev/nosuch', 'failed'],
    [1, 0, 'SBD_WATCHDOG_DEV=/dev/null', 'starting'],
    [1, 0, 'SBD_PACEMAKER=no', 'failed'],
    [1, 0, 'SBD_OPTS="-Wx"', 'failed'],
    [1, 0, 'SBD_OPTS="-nx"', 'starting'],
  ])('with %i disks, %i lost, and "%s" is %s', (disks, lost, settings, kind) => {
    const { start, lose } = sbdNode(disks, settings);
    lose(lost);
    expect(start().kind).toBe(kind);
  });

  test.each([
    ['SBD_STARTMODE=always', 'reset', 'starting'],
    ['SBD_STARTMODE=clean', 'reset', 'failed'],
    ['SBD_STARTMODE=clean', 'off', 'failed'],
    ['SBD_STARTMODE=clean', 'clear', 'starting'],
    ['SBD_OPTS="-S 1"', 'crashdump', 'failed'],
  ])('with %s and an old "%s" on one disk is %s', (settings, message, kind) => {
    const { start, send, fateAfter } = sbdNode(2, settings);
    send(message);
    expect([start().kind, fateAfter(5)]).toEqual([kind, 'running']);
  });

  test.each([
    [1, 'no', 0],
    [1, 'yes', 16],
    [0, 'yes', 10],
    [1, '1', 16],
    [1, '30', 30],
  ])('with %i disks and SBD_DELAY_START=%s takes %i s', (disks, delay, seconds) => {
    expect(sbdNode(disks, `SBD_DELAY_START=${delay}`).start()).toMatchObject({
      readyAfter: expect.closeTo(1000 * seconds, -3),
    });
  });

  test.each([
    [0, 5000, 'starting'],
    [0, 5001, 'asynchronous'],
    [1, 30_000, 'starting'],
  ])("with %i disks and a quorum device's sync_timeout of %i is %s", (disks, syncTimeout, kind) => {
    const { machine, start } = sbdNode(disks);
    Object.assign(machine.corosync!.settings.quorum, { device: { syncTimeout } });
    expect(start().kind).toBe(kind);
  });
});

test.each([
  ['reset', 'node1', '', 'reset'],
  ['off', 'NODE1', '', 'off'],
  ['crashdump', 'node1', '', 'crashed'],
  ['test', 'node1', '', 'running'],
  ['reset', 'node10', '', 'running'],
  ['reset', 'alias', 'SBD_OPTS="-n alias"', 'reset'],
])('"%s" for %s on the last of three disks, with "%s": %s', (message, node, settings, fate) => {
  const { start, send, lose, fateAfter } = sbdNode(3, settings);
  start();
  lose(1);
  send(message, node);
  expect(fateAfter(1)).toBe(fate);
});

test.each([
  [1, 0, { quorate: false }, '', 'running'],
  [1, 1, {}, '', 'running'],
  [1, 1, {}, DISKS_ONLY, 'reset'],
  [1, 1, { quorate: false }, '', 'reset'],
  [2, 1, {}, DISKS_ONLY, 'running'],
  [2, 2, {}, DISKS_ONLY, 'reset'],
  [3, 1, { quorate: false }, '', 'running'],
  [3, 2, { quorate: false }, '', 'reset'],
  [1, 1, { twoNode: true }, '', 'reset'],
  [1, 1, { twoNode: true, members: [1, 2] }, '', 'running'],
  [0, 0, { quorate: false }, 'SBD_TIMEOUT_ACTION=flush,off', 'off'],
  [0, 0, { quorate: false }, 'SBD_TIMEOUT_ACTION=noflush,crashdump', 'crashed'],
])('%i disks, %i lost, %j and %j: %s', (disks, lost, change, settings, fate) => {
  const { quorum, start, lose, fateAfter } = sbdNode(disks, settings);
  start();
  fateAfter(1);
  lose(lost);
  Object.assign(quorum, change);
  expect(fateAfter(20)).toBe(fate);
});

test.each([
  ['ignore', true, 30, 'running'],
  ['stop', false, 30, 'running'],
  ['suicide', true, 6, 'running'],
  ['suicide', true, 7, 'reset'],
])('no-quorum-policy=%s (had quorum: %s), after %i s of a timeout of 7: %s', (policy, hadQuorum, seconds, fate) => {
  const { quorum, start, fateAfter } = sbdNode(0, 'SBD_WATCHDOG_TIMEOUT=7', policy);
  quorum.quorate = hadQuorum;
  start();
  fateAfter(1);
  quorum.quorate = false;
  expect(fateAfter(seconds)).toBe(fate);
});

test('short outages do not add up', () => {
  const { start, lose, fateAfter } = sbdNode(1, DISKS_ONLY);
  start();
  for (let outage = 0; outage < 3; outage++) {
    const [repair] = lose(1);
    fateAfter(9);
    repair!();
    expect(fateAfter(2)).toBe('running');
  }
});

test.each([
  ['corosync', 'inactive', 'success', 'running'],
  ['corosync', 'failed', 'signal', 'reset'],
  ['pacemaker', 'inactive', 'success', 'running'],
  ['pacemaker', 'failed', 'signal', 'reset'],
])('without disks, %s ends as %s (%s): %s', (name, active, result, fate) => {
  const { machine, start, fateAfter } = sbdNode(0);
  start();
  Object.assign(machine, { [name]: null, units: { [`${name}.service`]: { active, result } } });
  expect(fateAfter(20)).toBe(fate);
});

test('without disks, a frozen corosync resets the node', () => {
  const { machine, start, fateAfter } = sbdNode(0);
  start();
  machine.corosync!.frozenSince = 0;
  expect(fateAfter(20)).toBe('reset');
});

test.each([
  [{ kind: 'signal', signal: 'KILL' }, '', 8000],
  [{ kind: 'signal', signal: 'KILL' }, 'SBD_OPTS="-W -W"', undefined],
  [{ kind: 'exited', status: 0 }, '', undefined],
] as const)('after %j with "%s", the watchdog has %s ms left', (how, settings, left) => {
  const { world, machine, start } = sbdNode(1, settings);
  start();
  daemon.ended(world, machine, how);
  expect(watchdogTimeLeft(world, machine)).toBe(left);
});

// The expectations come from multipath.conf(5).

import { expect, test } from 'vitest';
import { readFileIfThere } from '../../../machine/files';
import { testSan } from '../../../servers/iscsid/testing';
import { ioFailure, placeOf, registerBlockDrivers } from '../../../storage/io';
import { multipath } from '../../../storage/multipath';
import { breakDisk, putFile, writeText } from '../../../storage/testing';
import { checkPaths } from './checker';
import { CONFIG, wwidOf } from './config';
import { assemble, flush, mapsOf } from './maps';

const section = (name: string, ...lines: string[]) => `${name} {\n${lines.join('\n')}\n}\n`;

/** LUN 0 has the paths sdb and sdd, and WWID stands for its ID. LUN 1 has sdc and sde. */
function assembled(config: string, sessions = 2) {
  registerBlockDrivers({ multipath });
  const { world, machine, open } = testSan();
  for (let count = 0; count < sessions; count++) open();
  const place = (name: string) => placeOf(world, machine, name)!;
  putFile({ machine }, CONFIG, config.replace('WWID', wwidOf(place('sdb').device)));
  assemble(world, machine);
  return { world, machine, place, maps: mapsOf(machine) };
}

test.each([
  ['no', 1, 2],
  ['greedy', 1, 2],
  ['yes', 1, 0],
  ['yes', 2, 2],
  ['strict', 2, 0],
])('find_multipaths %s with %i paths makes %i maps', (mode, paths, count) => {
  expect(assembled(section('defaults', `find_multipaths ${mode}`), paths).maps).toHaveLength(count);
});

test.each([
  ['wwid WWID', '', ['sdc,sde']],
  ['wwid .*', 'wwid WWID', ['sdb,sdd']],
  ['devnode .*', 'wwid WWID', []],
  ['devnode "!^sd[bc]"', '', ['sdb', 'sdc']],
  [section('device', 'vendor LIO', 'product vdc'), '', ['sdb,sdd']],
])('the blacklist %j with the exception %j', (entry, exception, paths) => {
  const { maps } = assembled(section('blacklist', entry) + section('blacklist_exceptions', exception));
  expect(maps.map(({ below }) => below.join())).toEqual(paths);
});

const DEFAULT = section('defaults', 'no_path_retry 1');
const DEVICE = section('devices', section('device', 'vendor LIO', 'product vdb', 'no_path_retry 2'));
const OVERRIDE = section('overrides', 'no_path_retry 3');
const OWN = section('multipaths', section('multipath', 'wwid WWID', 'no_path_retry queue'));

test.each([
  ['devices before defaults', DEVICE + DEFAULT, [10_000, 5000]],
  ['overrides before devices', OVERRIDE + DEVICE, [15_000, 15_000]],
  [
    'overrides, past a protocol subsection',
    section('overrides', section('protocol', 'type scsi:fcp'), 'no_path_retry 3'),
    [15_000, 15_000],
  ],
  ['multipaths before overrides', OWN + OVERRIDE, [null, 15_000]],
  ['the polling interval', section('defaults', 'polling_interval 2') + OVERRIDE, [6000, 6000]],
  ['no_path_retry before features', section('defaults', 'features "1 queue_if_no_path"') + DEVICE, [10_000, null]],
])('the time that I/O is queued follows %s', (_, config, times) => {
  expect(assembled(config).maps.map(({ backing }) => backing.patience)).toEqual(times);
});

test.each([
  ['', '5'],
  ['fast_io_fail_tmo 9', '9'],
  ['fast_io_fail_tmo off', '120'],
])('with "%s", a path is given up after %s s', (line, seconds) => {
  const { machine } = assembled(section('defaults', line));
  expect(readFileIfThere(machine, '/sys/class/iscsi_session/session2/recovery_tmo')).toBe(`${seconds}\n`);
});

test('the retries count from the loss of the last path, anew in each outage', () => {
  const { world, machine, place } = assembled(DEFAULT);
  const failureAfter = (ms: number) => {
    checkPaths(world, machine);
    world.now += ms;
    return ioFailure(place('dm-0'), 'write');
  };

  breakDisk(place('sdb'), 'EIO');
  for (let outage = 0; outage < 2; outage++) {
    expect(failureAfter(60_000)).toBeUndefined();
    const repair = breakDisk(place('sdd'), 'EIO');
    expect([failureAfter(4999), failureAfter(1)]).toEqual(['blocked', 'EIO']);
    repair();
  }
});

test('I/O stays on a path that hangs, unless another is preferred', () => {
  const { place, maps } = assembled('');
  breakDisk(place('sdb'), 'blocked');
  expect(writeText(place('dm-0'), 'new')).toBe('blocked');
  maps[0]!.backing.preferred = 'sdd';
  expect(writeText(place('dm-0'), 'new')).toBeUndefined();
});

test('a known disk gets its map and name back, unless one of its paths is in use', () => {
  const { world, machine, place, maps } = assembled(section('defaults', 'user_friendly_names yes'));
  for (const map of maps) flush(world, machine, map);
  putFile({ machine }, CONFIG, section('defaults', 'user_friendly_names yes', 'find_multipaths strict'));
  place('sdd').device.holder = 'swap';
  expect(assemble(world, machine)).toEqual(['mpathb']);
});

test('1 and 0 stand for yes and no, as multipath -t of Debian 12 shows', () => {
  const { maps } = assembled(section('defaults', 'user_friendly_names 1', 'find_multipaths 0'), 1);
  expect(maps.map(({ mapping }) => mapping)).toEqual(['mpatha', 'mpathb']);
});

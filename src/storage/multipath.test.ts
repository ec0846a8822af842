// The expectations come from no_path_retry in multipath.conf(5), and from multipathd(8).
import { expect, test } from 'vitest';
import { loneMachine } from '../machine/testing';
import type { MultipathMap } from '../world/multipath';
import type { Place } from './io';
import { multipath } from './multipath';

const { world, machine } = loneMachine();
const NOW = 60_000;
const WORKING = 'sda';
const LOST = 'sdz';

function readThrough(below: string[], map: Partial<MultipathMap>): string {
  const device: Place<'multipath'>['device'] = {
    name: 'dm-0',
    type: 'mpath',
    major: 253,
    minor: 0,
    size: 512,
    links: [],
    below,
    backing: { driver: 'multipath', wwid: '1', grouped: false, failed: [], patience: null, ...map },
  };
  return multipath.failure({ world: { ...world, now: NOW }, machine, device }, 'read') ?? 'done';
}

test.each<[string, Partial<MultipathMap>, string]>([
  ['no_path_retry fail', { patience: 0 }, 'EIO'],
  ['no_path_retry queue', { lostAt: 0 }, 'blocked'],
  ['retries that have not begun', { patience: 10_000 }, 'blocked'],
  ['retries left', { patience: 10_000, lostAt: NOW - 9999 }, 'blocked'],
  ['no retry left', { patience: 10_000, lostAt: NOW - 10_000 }, 'EIO'],
  ['disablequeueing despite no_path_retry queue', { queueingDisabled: true }, 'EIO'],
  ['disablequeueing despite retries left', { patience: 10_000, queueingDisabled: true }, 'EIO'],
])('I/O with %s', (_, map, withoutPath) => {
  expect(readThrough([LOST, WORKING], map)).toBe('done');
  expect(readThrough([LOST], map)).toBe(withoutPath);
  expect(readThrough([LOST, WORKING], { ...map, suspended: [WORKING] })).toBe(withoutPath);
});

// The expectations come from drbdsetup(8) and the DRBD 9 user's guide.

import { expect, test } from 'vitest';
import type { DrbdMetadata } from '../../world/drbd';
import { MIB, writeText } from '../testing';
import {
  attach,
  connect,
  detach,
  disconnect,
  disconnectByForce,
  down,
  invalidate,
  newGeneration,
  outdate,
  pauseResync,
  resize,
  verify,
} from './requests';
import { demote, promote } from './roles';
import { lowerOf, type Side, sizeOf } from './side';
import { diskState, statesOf } from './states';
import { ask, drbdDevice, linkOf, replicas } from './testing';

const REQUESTS = {
  primary: promote,
  force: (side: Side) => promote(side, true),
  secondary: demote,
  open: (side: Side) => void Object.assign(drbdDevice(side).device, { holder: 'target' }),
  connect: (side: Side) => connect(side, linkOf(side)),
  discard: (side: Side) => connect(side, linkOf(side, true)),
  pause: (side: Side) => pauseResync(side, true),
  resume: (side: Side) => pauseResync(side, false),
  'clear-bitmap': (side: Side) => newGeneration(side, true),
  drop: disconnectByForce,
  detach,
  disconnect,
  down,
  outdate,
  invalidate,
  verify,
  resize,
};

/** Plays steps such as `a primary, b detach`, of which only the last may be refused. */
function play(steps: string, options = {}) {
  const pair = replicas(options);
  let answer = 'done';
  for (const step of steps.split(', ')) {
    expect(answer, `before ${step}`).toBe('done');
    const [node, request] = step.split(' ') as ['a' | 'b', keyof typeof REQUESTS];
    answer = ask(pair[node], REQUESTS[request]);
  }
  return { ...pair, answer };
}

test.each([
  ['a primary, b primary', 'twoPrimaries'],
  ['a primary, b force', 'twoPrimaries'],
  ['a primary, a secondary, b primary', 'done'],
  ['a primary, a disconnect, b primary', 'noGoodData'],
  ['a primary, a drop, b primary', 'done'],
  ['a open, b primary', 'refusedByPeer'],
  ['a primary, a open, a secondary', 'open'],
  ['a primary, a open, a down', 'open'],
  ['a detach, a primary', 'done'],
  ['a detach, a disconnect, a force', 'noGoodData'],
  ['a disconnect, a outdate, a primary', 'noGoodData'],
  ['a disconnect, a outdate, a force', 'done'],
  ['a disconnect, a invalidate, a primary', 'noGoodData'],
  ['a primary, a detach, b detach', 'noGoodData'],
  ['a primary, b invalidate, a detach', 'noGoodData'],
  ['a detach, b detach', 'done'],
  ['a primary, a detach, a disconnect', 'noGoodData'],
  ['a primary, a detach, b disconnect', 'noGoodData'],
  ['a primary, a detach, b down', 'noGoodData'],
  ['a connect', 'hasLink'],
  ['a disconnect, a discard', 'done'],
  ['a primary, a disconnect, a discard', 'primaryDiscards'],
  ['a outdate', 'connected'],
  ['a primary, a disconnect, a outdate', 'noGoodData'],
  ['a primary, a disconnect, a invalidate', 'noGoodData'],
  ['b detach, a invalidate', 'noGoodData'],
  ['a invalidate, a invalidate', 'resyncing'],
  ['a verify', 'noAlgorithm'],
  ['a invalidate, a pause, a pause', 'paused'],
  ['a invalidate, a pause, b resume', 'notPaused'],
  ['a clear-bitmap', 'notAlone'],
  ['a resize', 'resizeWithoutPrimary'],
  ['a primary, b invalidate, a resize', 'resizeInResync'],
])('%s: %s', (steps, answer) => expect(play(steps).answer).toBe(answer));

test.each([
  ['dont-care', 'a primary, b disconnect', 'Outdated', 'Outdated'],
  ['dont-care', 'b disconnect', 'UpToDate', 'DUnknown'],
  ['resource-only', 'a primary, b disconnect', 'Outdated', 'Outdated'],
  ['resource-only', 'b disconnect', 'UpToDate', 'DUnknown'],
  ['resource-only', 'b disconnect, a force', 'UpToDate', 'Outdated'],
  ['resource-only', 'a primary, b invalidate, b disconnect', 'Inconsistent', 'Outdated'],
  ['dont-care', 'a primary, b down', 'Diskless', 'Outdated'],
  ['dont-care', 'b disconnect, b invalidate, b outdate', 'Inconsistent', 'DUnknown'],
])('with fencing %s, "%s" leaves b %s, and a takes it for %s', (fencing, steps, ...states) => {
  const { a, b } = play(steps, { fencing });
  expect([diskState(b.resource), statesOf(a.resource).pdsk]).toEqual(states);
});

test.each<[string, Partial<DrbdMetadata>, string]>([
  ['dont-care', {}, 'UpToDate'],
  ['dont-care', { state: 'Outdated' }, 'Outdated'],
  ['resource-only', {}, 'Consistent'],
  ['resource-only', { peerOutdated: true }, 'UpToDate'],
])('with fencing %s, a lone disk with %j attaches as %s', (fencing, meta, state) => {
  const { a } = play('a disconnect', { fencing });
  const { disk } = a.resource;
  ask(a, detach);
  attach(a, { ...disk, meta: { ...disk.meta, ...meta } });
  expect(diskState(a.resource)).toBe(state);
});

test('a lone primary refuses a disk that has missed its writes', () => {
  const { a, cut } = play('a primary');
  const { disk } = a.resource;
  ask(a, detach);
  writeText(drbdDevice(a), 'new');
  cut();
  expect(attach(a, disk)).toBe('otherData');
});

test.each([
  [8, 0, 0],
  [8, 4, 4],
  [4, 8, 4],
])('disks that grow by %i and %i MiB add %i', (first, second, added) => {
  const { a, b } = play('a primary');
  const before = sizeOf(a);
  lowerOf(a)!.device.size += first * MIB;
  lowerOf(b)!.device.size += second * MIB;
  ask(a, resize);
  expect([sizeOf(b) - before, b.connection.sync?.total ?? 0]).toEqual([added * 1024, added * 1024]);
});

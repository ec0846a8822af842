// The expectations come from drbd.conf(5) and the DRBD 9 user's guide.

import { describe, expect, test } from 'vitest';
import { ioFailure } from '../io';
import { breakDisk, readText, writeText } from '../testing';
import { peerFenced } from './connection';
import { autoDemotion } from './driver';
import { connect, down, invalidate, pauseResync } from './requests';
import { demote, promote } from './roles';
import { type Attached, lowerOf } from './side';
import { diskState, statesOf } from './states';
import { ask, drbdDevice, linkOf, replicas } from './testing';

const FENCING = { fencing: 'resource-and-stonith', 'fence-peer': '/bin/handler' };

function withPrimary(options = {}, count = 2) {
  const made = replicas(options, count);
  expect(ask(made.a, promote)).toBe('done');
  return { ...made, write: (text = 'new') => writeText(drbdDevice(made.a), text) ?? 'written' };
}

test.each([
  [{}, 10_500],
  [{ 'ping-int': '3', 'ping-timeout': '20' }, 5000],
])('with %j, writes wait %i ms for a silent peer', (options, ms) => {
  const { a, cut, wait, write } = withPrimary(options);
  cut(ms - 1);
  expect([write(), ioFailure(drbdDevice(a), 'read')]).toEqual(['blocked', undefined]);
  wait(1);
  expect(write()).toBe('written');
});

describe('protocol A', () => {
  test('confirms a write that a silent peer lacks, even with fencing', () => {
    const { b, cut, write } = withPrimary({ ...FENCING, protocol: 'A' });
    cut(1000);
    expect([write(), readText(lowerOf(b)), diskState(b.resource)]).toEqual(['written', undefined, 'UpToDate']);
  });

  test.each([1000, 20_000])('delivers that write when the peer is back after %i ms', (ms) => {
    const { a, b, cut, heal, wait, write } = withPrimary({ protocol: 'A' });
    cut(0);
    write();
    wait(ms);
    heal();
    expect([readText(lowerOf(b)), a.resource.disk.meta.outOfSync]).toEqual(['new', 0]);
  });

  test('differs from B, which waits for the peer', () => {
    const { cut, write } = withPrimary({ protocol: 'B' });
    cut(1000);
    expect(write()).toBe('blocked');
  });

  test("doesn't allow two primaries", () => {
    const { a } = replicas({ protocol: 'A', 'allow-two-primaries': 'yes' });
    expect(ask(a, (side) => connect(side, linkOf(side)))).toBe('needsProtocolC');
  });
});

describe('fencing', () => {
  test.each([
    [0, false],
    [1, false],
    [3, true],
    [4, true],
    [5, true],
    [7, true],
  ])("the handler's status %i resumes I/O: %s", (status, resumes) => {
    const { a, b, cut, write } = withPrimary(FENCING);
    cut();
    expect([write(), b.connection.fencing]).toEqual(['blocked', undefined]);
    peerFenced(a, status);
    expect([write(), statesOf(a.resource).pdsk]).toEqual(resumes ? ['written', 'Outdated'] : ['blocked', 'DUnknown']);
  });

  test.each([
    ['dont-care', undefined],
    ['resource-only', 'running'],
  ])('%s suspends nothing', (fencing, handler) => {
    const { a, cut, write } = withPrimary({ ...FENCING, fencing });
    cut();
    expect([write(), a.connection.fencing]).toEqual(['written', handler]);
  });

  test.each([1, 7])('after status %i and a reconnection, the next outage needs fencing again', (status) => {
    const { a, cut, heal, write } = withPrimary(FENCING);
    cut();
    peerFenced(a, status);
    heal();
    expect(write()).toBe('written');
    cut();
    expect(write()).toBe('blocked');
  });

  test.each([
    ['UpToDate', 5, 'done'],
    ['UpToDate', 1, 'peerNotOutdated'],
    ['Consistent', 4, 'done'],
    ['Consistent', 5, 'noGoodData'],
  ] as const)('promoting a lone %s disk, with status %i: %s', (state, status, answer) => {
    const { a, cut } = replicas(FENCING);
    cut();
    a.resource.disk.meta.state = state;
    expect(ask(a, promote)).toBe('blocked');
    peerFenced(a, status);
    expect(ask(a, promote)).toBe(answer);
  });
});

test.each([
  [{ quorum: 'majority' }, 3, 'written'],
  [{ quorum: 'majority' }, 2, 'blocked'],
  [{ quorum: 'majority', 'on-no-quorum': 'io-error' }, 2, 'EIO'],
  [{ quorum: 'all' }, 3, 'blocked'],
  [{ quorum: '2' }, 3, 'written'],
  [{ quorum: '2' }, 2, 'blocked'],
])('with %j, one of %i replicas is lost: %s', (options, count, answer) => {
  const { cut, write } = withPrimary(options, count);
  cut();
  expect(write()).toBe(answer);
});

test('a replica that leaves cleanly costs no quorum', () => {
  const { b, write } = withPrimary({ quorum: 'majority' });
  ask(b, down);
  expect(write()).toBe('written');
});

test('a node that hears of the primary only through a third cannot be promoted, and becomes outdated', () => {
  const { b, c, cut, write } = withPrimary({}, 3);
  cut();
  expect(ask(b, promote)).toBe('twoPrimaries');
  write();
  expect([diskState(b.resource), diskState(c.resource)]).toEqual(['Outdated', 'UpToDate']);
});

test.each([
  ['a', 'b'],
  ['b', 'a'],
] as const)('a failing disk on %s is detached, and %s serves the data', (bad, good) => {
  const pair = withPrimary();
  breakDisk(lowerOf(pair[bad])!, 'EIO');
  pair.write();
  expect([diskState(pair[bad].resource), readText(drbdDevice(pair.a))]).toEqual(['Diskless', 'new']);
  breakDisk(lowerOf(pair[good])!, 'EIO');
  expect(pair.write()).toBe('EIO');
});

test("a write waits for the peer's disk", () => {
  const { b, write } = withPrimary();
  breakDisk(lowerOf(b)!, 'blocked');
  expect(write()).toBe('blocked');
});

test.each([
  ['yes', undefined, 'Primary'],
  ['no', 'EROFS', 'Secondary'],
])('a write to a secondary with auto-promote %s', (setting, ...expected) => {
  const { a } = replicas({ 'auto-promote': setting });
  expect([writeText(drbdDevice(a), 'new'), a.resource.role]).toEqual(expected);
  autoDemotion.react(a.world, a.world);
  expect(a.resource.role).toBe('Secondary');
});

describe('a resync', () => {
  test.each([
    [{ 'c-max-rate': '16M', 'resync-rate': '32M' }, 4],
    [{ 'c-max-rate': '16M', 'resync-rate': '32M', 'c-plan-ahead': '0' }, 2],
  ])('of 64 MiB with %j takes %i s, in which the target reads from its peer', (options, seconds) => {
    const { a, wait, write } = withPrimary(options);
    write();
    writeText(lowerOf(a), 'stale');
    ask(a, invalidate);
    wait(1000 * seconds - 100);
    expect([diskState(a.resource), readText(drbdDevice(a))]).toEqual(['Inconsistent', 'new']);
    wait(100);
    expect([diskState(a.resource), readText(lowerOf(a))]).toEqual(['UpToDate', 'new']);
  });

  test.each<[string, (side: Attached) => () => unknown]>([
    [
      'it is paused',
      (side) => {
        pauseResync(side, true);
        return () => pauseResync(side, false);
      },
    ],
    ["the target's disk hangs", (side) => breakDisk(lowerOf(side)!, 'blocked')],
  ])('stands still while %s', (_, hold) => {
    const { b, wait } = withPrimary();
    ask(b, invalidate);
    const release = hold(b);
    wait();
    expect(diskState(b.resource)).toBe('Inconsistent');
    release();
    wait();
    expect(diskState(b.resource)).toBe('UpToDate');
  });

  test('with --discard-my-data settles one split brain, and not the next', () => {
    const { a, b, cut, heal, wait, write } = withPrimary();
    const split = () => {
      cut();
      write('from a');
      writeText(drbdDevice(b), 'from b');
      ask(b, demote);
      heal();
      expect([statesOf(b.resource).conn, readText(lowerOf(b))]).toEqual(['StandAlone', 'from b']);
    };

    split();
    connect(a, linkOf(a));
    connect(b, linkOf(b, true));
    wait();
    expect(readText(lowerOf(b))).toBe('from a');
    split();
  });
});

// The expectations come from drbd.conf(5), and from the user's guide on generation identifiers.
import { expect, test } from 'vitest';
import { loneMachine } from '../../machine/testing';
import type { DrbdMetadata, DrbdResource } from '../../world/drbd';
import { negotiate, SPLIT_BRAIN } from './handshake';
import { JUST_CREATED } from './metadata';
import type { Side } from './side';

interface Replica extends Partial<DrbdMetadata>, Partial<Pick<DrbdResource, 'role' | 'options' | 'exposed'>> {
  readonly room?: number;
  readonly discardsData?: boolean;
}

const host = loneMachine();

/** A replica with `exposed` has lost its disk. */
function sideOf(replica: Replica): Side {
  const { role = 'Secondary', options = {}, room = 1000, discardsData = false, exposed, ...fields } = replica;
  const meta: DrbdMetadata = { current: 'SHARED', history: [], state: 'UpToDate', outOfSync: 0, ...fields };
  const endpoint = { address: '10.0.0.1', port: 7789 };
  const resource: DrbdResource = {
    name: 'r0',
    minor: 0,
    peerName: 'peer',
    role,
    options,
    exposed,
    disk: exposed ? undefined : { device: 'vdb', room, metaDevice: 'vdb', metaOffset: 0, meta },
    link: { local: endpoint, remote: endpoint, discardsData },
    logged: {},
    counters: { sent: 0, received: 0, written: 0, read: 0 },
  };
  return { ...host, resource, connection: resource };
}

/** The outcome must not depend on which side opens the connection. */
function expectHandshake(one: Replica, other: Replica, expected: string): void {
  const a = sideOf(one);
  const b = sideOf(other);
  const outcomes = [negotiate(a, b), negotiate(b, a)].map((terms) => {
    if (typeof terms === 'string') return terms;
    if (!terms.resync) return 'no resync';
    const { source, target, isFull } = terms.resync;
    return [source, target].map((side) => (side === a ? 'a' : 'b')).join(' → ') + (isFull ? ', full' : '');
  });
  expect(outcomes).toEqual([expected, expected]);
}

/** What a handshake adds to the log, without the names of the devices. */
function loggedBy(one: Replica, other: Replica): string[] {
  const { length } = host.machine.log;
  negotiate(sideOf(one), sideOf(other));
  return host.machine.log.slice(length).map(({ message }) => message.replace(/^.*?: /, ''));
}

const PRIMARY = { role: 'Primary' } as const;
const BLANK = { current: JUST_CREATED, state: 'Inconsistent' } as const;
const DUAL = { ...PRIMARY, options: { 'allow-two-primaries': 'yes' } };
const PRIMARY_TARGET = 'I shall become SyncTarget, but I am primary!';
const secret = (text: string) => ({ options: { 'cram-hmac-alg': 'sha1', 'shared-secret': text } });

/** This side became primary first, and has changed more. */
const OLDER = { current: 'A', base: { uuid: 'SHARED', time: 10 }, outOfSync: 400 };
const YOUNGER = { current: 'B', base: { uuid: 'SHARED', time: 20 }, outOfSync: 8 };

test.each<[string, Replica, Replica, string]>([
  ['equal generations', PRIMARY, {}, 'no resync'],
  ['two new disks', BLANK, BLANK, 'no resync'],
  ['one new disk', {}, BLANK, 'a → b'],
  ['one side has written alone', OLDER, {}, 'a → b'],
  ['a generation from the history', { current: 'A', history: ['SHARED'] }, {}, 'a → b, full'],
  ['an interrupted resync', {}, { ...PRIMARY, state: 'Inconsistent' }, 'a → b'],
  ['blocks that a verify has marked', { ...PRIMARY, outOfSync: 4 }, { outOfSync: 4 }, 'a → b'],
  ['a primary with the older data', OLDER, PRIMARY, PRIMARY_TARGET],
  ['no common generation', { current: 'A' }, {}, 'Unrelated data, aborting!'],
  ['a new disk that is too small', {}, { ...BLANK, room: 999 }, "The peer's disk size is too small!"],
  ['a new disk that is larger', {}, { ...BLANK, room: 2000 }, 'a → b'],
  ['a larger disk with an agreed size', { room: 2000, size: 1000 }, {}, 'no resync'],
  ['two primaries', PRIMARY, PRIMARY, 'State change failed: Multiple primaries not allowed by config'],
  ['two primaries that are allowed', DUAL, DUAL, 'no resync'],
  ['the same secret', secret('x'), secret('x'), 'no resync'],
  ['another secret', secret('x'), secret('y'), 'Authentication of peer failed'],
  ['a secret on one side', secret('x'), {}, 'Authentication of peer failed'],
  ['a secret without an algorithm', { options: { 'shared-secret': 'x' } }, {}, 'no resync'],
  ['a diskless primary and its data', { ...PRIMARY, exposed: 'SHARED' }, {}, 'no resync'],
  ['a diskless primary and other data', { exposed: 'A' }, {}, 'Can only connect to data with current UUID=A'],
])('%s', (_, a, b, expected) => expectHandshake(a, b, expected));

test.each([
  ['protocol', 'C', 'A'],
  ['allow-two-primaries', 'no', 'yes'],
  ['after-sb-0pri', 'disconnect', 'discard-least-changes'],
  ['after-sb-1pri', 'disconnect', 'consensus'],
  ['after-sb-2pri', 'disconnect', 'call-pri-lost-after-sb'],
])('%s must match, and its default is %s', (name, usual, other) => {
  expectHandshake({ options: { [name]: usual } }, {}, 'no resync');
  expectHandshake({ options: { [name]: other } }, {}, `incompatible ${name} settings`);
});

test.each<[string, string, Replica, Replica, string]>([
  ['disconnect', 'disconnect', {}, {}, SPLIT_BRAIN],
  ['disconnect', 'disconnect', { discardsData: true }, PRIMARY, 'b → a'],
  ['disconnect', 'disconnect', { discardsData: true }, { discardsData: true }, SPLIT_BRAIN],
  ['discard-older-primary', 'disconnect', {}, {}, 'b → a'],
  ['discard-younger-primary', 'disconnect', {}, {}, 'a → b'],
  ['discard-least-changes', 'disconnect', {}, {}, 'a → b'],
  ['discard-least-changes', 'disconnect', { outOfSync: 4 }, {}, 'b → a'],
  ['discard-zero-changes', 'disconnect', {}, {}, SPLIT_BRAIN],
  ['discard-zero-changes', 'disconnect', { outOfSync: 0 }, {}, 'b → a'],
  ['discard-least-changes', 'disconnect', PRIMARY, {}, SPLIT_BRAIN],
  ['discard-least-changes', 'consensus', PRIMARY, {}, 'a → b'],
  ['discard-least-changes', 'consensus', {}, PRIMARY, SPLIT_BRAIN],
  ['discard-least-changes', 'discard-secondary', {}, PRIMARY, 'b → a'],
  ['disconnect', 'discard-secondary', {}, {}, SPLIT_BRAIN],
  ['discard-least-changes', 'discard-secondary', PRIMARY, PRIMARY, SPLIT_BRAIN],
])('a split brain with %s and %s, between %j and %j', (noPrimary, onePrimary, a, b, expected) => {
  const options = { 'after-sb-0pri': noPrimary, 'after-sb-1pri': onePrimary };
  expectHandshake({ ...OLDER, options, ...a }, { ...YOUNGER, options, ...b }, expected);
});

test('each side logs its own changed blocks, and then those of its peer', () => {
  const lines = loggedBy(OLDER, { outOfSync: 8 }).map((line) => line.replace(/ \S+ bits/, ' bits'));

  expect(lines).toEqual([
    ...['drbd_sync_handshake:', 'self bits:100', 'peer bits:2'],
    ...['drbd_sync_handshake:', 'self bits:2', 'peer bits:100'],
  ]);
});

const LEAST = { options: { 'after-sb-0pri': 'discard-least-changes', 'after-sb-1pri': 'consensus' } };

test.each<[Replica, Replica, string[]]>([
  [{}, {}, []],
  [{ discardsData: true }, {}, ['manually solved. Sync from peer node', 'manually solved. Sync from this node']],
  [
    { ...LEAST, ...PRIMARY },
    LEAST,
    ['this', 'peer'].map((source) => `1 primaries, automatically solved. Sync from ${source} node`),
  ],
])('a split brain between %j and %j is logged as %j', (a, b, told) => {
  const lines = loggedBy({ ...OLDER, ...a }, { ...YOUNGER, ...b });

  expect(lines.filter((line) => line.endsWith('drbdadm initial-split-brain'))).toHaveLength(2);
  expect(lines.filter((line) => line.startsWith('Split-Brain'))).toEqual(
    told.map((end) => `Split-Brain detected, ${end}`),
  );
});

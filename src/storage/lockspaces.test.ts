// The expectations come from dlm_controld(8), dlm.conf(5) and gfs2(5).

import { beforeEach, describe, expect, test } from 'vitest';
import type { DlmLock, DlmPeer } from '../world/dlm';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { blankFilesystem, xfsSpace } from './filesystem';
import { gfs2 } from './gfs2';
import {
  isStopped,
  joinLockspace,
  leaveLockspace,
  lockspaceOf,
  resumeLockspaces,
  setLock,
  wouldJoinBlock,
} from './lockspaces';
import { bareNodes, cutLink, DISK_SIZE } from './testing';

let world: World;
let one: Machine;
let two: Machine;
let three: Machine;

beforeEach(() => {
  const nodes = bareNodes();
  world = nodes.world;
  one = nodes.node1.machine;
  two = nodes.node2.machine;
  three = nodes.node3.machine;

  const member = (machine: string): DlmPeer => ({ machine, state: 'member', startedAt: 0, addedAt: 0 });
  for (const [index, machine] of [one, two, three].entries()) {
    const nodeId = index + 1;
    const peers = { 1: member('node1'), 2: member('node2'), 3: member('node3') };
    const daemon = { pid: 1, startedAt: 0, nodeId, cluster: 'trio', needsFencing: true, needsQuorum: true, peers };
    machine.dlm = { daemon, lockspaces: [] };
    Object.assign(machine, { corosync: { quorum: { quorate: true }, localAddresses: [`192.168.90.1${nodeId}`] } });
  }
  for (const machine of [one, two]) joinLockspace(world, machine, 'space');
});

const lock = (machine: Machine, mode: DlmLock['mode'] | null, resource = 'a') =>
  setLock(world, machine, 'space', resource, mode);

test.each([
  ['sh', 'sh', true],
  ['sh', 'ex', false],
  ['ex', 'sh', false],
  ['ex', 'ex', false],
] as const)('%s is held, and a node that joins later asks for %s', (held, asked, isGranted) => {
  lock(one, held);
  joinLockspace(world, three, 'space');
  expect([lock(three, asked), lock(three, asked, 'b'), lock(one, asked)]).toEqual([isGranted, true, true]);
});

test('unlocking frees one lock of one node, and leaving frees the rest', () => {
  lock(one, 'sh');
  lock(two, 'sh');
  lock(one, 'ex', 'b');
  lock(one, null);
  expect([lock(one, 'ex'), lock(two, 'ex'), lock(two, 'ex', 'b')]).toEqual([false, true, false]);
  leaveLockspace(world, one, 'space');
  expect(lock(two, 'ex', 'b')).toBe(true);
});

test.each<[DlmPeer['state'], boolean, boolean, boolean]>([
  ['failed', true, true, false],
  ['gone', true, true, true],
  ['gone', false, true, false],
  ['gone', false, false, true],
])('recovery from a peer that is %s (quorate: %s, quorum needed: %s)', (state, quorate, needsQuorum, recovers) => {
  lock(two, 'ex');
  const space = lockspaceOf(one, 'space')!;
  space.failed = [2];
  one.dlm!.daemon!.peers[2]!.state = state;
  one.dlm!.daemon!.needsQuorum = needsQuorum;
  one.corosync!.quorum.quorate = quorate;

  resumeLockspaces(world, one);
  expect([!isStopped(one, space), lock(one, 'ex'), !wouldJoinBlock(world, one, 'new')]).toEqual([
    recovers,
    recovers,
    recovers,
  ]);
});

test.each<[string, () => unknown]>([
  ['has died unnoticed', () => delete two.dlm],
  ['is unreachable', () => cutLink(world, 'node2', 'node3')],
  ['is still recovering', () => lockspaceOf(two, 'space')!.failed.push(4)],
])('joining waits while one member %s', (_, fault) => {
  fault();
  expect(joinLockspace(world, three, 'space')).toBe('blocked');
});

describe('GFS2 with two journals', () => {
  const superblock = { lockproto: 'lock_dlm', locktable: 'trio:fs', journals: 2 };
  const filesystem = blankFilesystem(
    { signature: { type: 'gfs2', uuid: '1' }, size: DISK_SIZE, space: xfsSpace(DISK_SIZE), superblock },
    0,
  );
  const mount = (machine: Machine, ...options: string[]) =>
    gfs2.mount({ world, machine, device: 'vdb' }, filesystem, options);

  test.each([
    ['acl', 'EUSERS'],
    ['locktable=other:fs', 'EBADR'],
    ['locktable=trio', 'EINVAL'],
  ])('refuses a third node with %s, and takes it when a journal is free', (option, error) => {
    mount(one);
    mount(two);
    expect(mount(three, option)).toBe(error);
    gfs2.unmount({ world, machine: one, device: 'vdb' });
    expect(mount(three)).toMatchObject({ coherent: true, readOnly: false });
  });

  test.each([
    ['spectator', { readOnly: true }],
    ['norecovery', { readOnly: true }],
    ['lockproto=lock_nolock', { coherent: false }],
  ])('takes a third node with %s', (option, mounted) => {
    mount(one);
    mount(two);
    expect(mount(three, option)).toMatchObject(mounted);
  });

  test('is refused if it is damaged, or its lock table is in use', () => {
    expect(gfs2.mount({ world, machine: one, device: 'vdb' }, { ...filesystem, damage: { orphans: [] } }, [])).toBe(
      'EIO',
    );
    expect(mount(one, 'locktable=trio:space')).toBe('EEXIST');
  });
});

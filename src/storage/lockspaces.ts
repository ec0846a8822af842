/**
 * The kernel part of the DLM. Every member stores all locks of a lockspace, so a failed node's locks remain until it is
 * fenced.
 */
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { isTracing, traceRefused, untraced } from '../kernel/trace';
import { kernelLog } from '../machine/log';
import { connect } from '../network/reach';
import type { DlmLock, Lockspace } from '../world/dlm';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { setVolumeSuspended } from './cache';
import { graftAt } from './mounts';

const DLM_PORT = 21064;
/** Prefix of the DLM lock that a GFS2 mount holds on its journal. The journal's number is appended. */
export const JOURNAL_LOCK = 'journal ';

export function lockspaceOf(machine: Machine, name: string): Lockspace | undefined {
  return machine.dlm?.lockspaces.find((space) => space.name === name);
}

/** The lockspace of the cluster file system on a device. */
export function lockspaceOn(machine: Machine, device: string): Lockspace | undefined {
  return machine.dlm?.lockspaces.find(({ filesystem }) => filesystem?.device === device);
}

/** Returns whether DLM recovery on this node is waiting for quorum or for fencing, or undefined if for neither. */
export function recoveryBlocker({ dlm, corosync }: Machine): 'quorum' | 'fencing' | undefined {
  if (dlm?.daemon?.needsQuorum && !corosync?.quorum.quorate) return 'quorum';
  return Object.values(dlm?.daemon?.peers ?? {}).some(({ state }) => state === 'failed') ? 'fencing' : undefined;
}

/** Whether lock requests in a lockspace are blocked, because a member has failed or dlm_controld is not running. */
export function isStopped(machine: Machine, space: Lockspace): boolean {
  return space.failed.length > 0 || !machine.dlm?.daemon;
}

/** Whether the DLM has suspended the file system on a directory. Nothing need be wrong with its disk. */
export function awaitsLocks(machine: Machine, directory: string): boolean {
  const device = graftAt(machine, directory)?.volume;
  return (
    !!device &&
    !!machine.dlm?.lockspaces.some((space) => space.filesystem?.device === device && isStopped(machine, space))
  );
}

/** Returns each cluster member's copy of a lockspace, including this machine's own. */
export function copiesOf(world: World, { dlm }: Machine, name: string): { machine: Machine; space: Lockspace }[] {
  return Object.values(dlm?.daemon?.peers ?? {}).flatMap((peer) => {
    const machine = peer.state === 'member' ? world.machines[peer.machine] : undefined;
    const space = machine && lockspaceOf(machine, name);
    return space ? [{ machine, space }] : [];
  });
}

/**
 * Whether one node can reach another's DLM port. DLM sockets are not simulated, so a refused connection counts as
 * reachable.
 */
function reaches(world: World, from: Machine, to: Machine): boolean {
  const [address] = Object.values(to.corosync?.localAddresses ?? {});
  if (address === undefined) return false;

  const isOpen = () => ['connected', 'refused'].includes(connect(world, from.name, address, DLM_PORT, 'tcp').kind);
  // A trace is to follow only the connection that fails.
  return untraced(isOpen) || (isTracing() && isOpen());
}

/** Whether a DLM member has died without being detected yet. Its locks are still held. */
export const hasUndetectedFailure = (world: World, { dlm }: Machine): boolean =>
  Object.values(dlm?.daemon?.peers ?? {}).some(
    ({ state, machine }) => state === 'member' && !entryOf(world.machines, machine)?.dlm?.daemon,
  );

/** Whether joining a lockspace would block now. */
export function wouldJoinBlock(world: World, machine: Machine, name: string): boolean {
  const blocker = recoveryBlocker(machine);
  if (blocker) traceRefused(`lock.${blocker}`, machine.name, name);
  // A member that has died undetected may be the only one that knows this lockspace's locks.
  if (blocker || hasUndetectedFailure(world, machine)) return true;
  return copiesOf(world, machine, name).some(
    ({ machine: other, space }) =>
      isStopped(other, space) || !reaches(world, machine, other) || !reaches(world, other, machine),
  );
}

/**
 * Joins a machine to a lockspace. Returns `ENOTCONN` if dlm_controld is not running, or `blocked` if the caller must
 * retry.
 */
export function joinLockspace(world: World, machine: Machine, name: string): Lockspace | 'ENOTCONN' | 'blocked' {
  const { dlm } = machine;
  if (!dlm?.daemon) return 'ENOTCONN';
  const present = lockspaceOf(machine, name);
  if (present) return present;
  if (wouldJoinBlock(world, machine, name)) return 'blocked';
  const others = copiesOf(world, machine, name);
  const known = plain(others[0]?.space);
  const members = [...(known?.members ?? []), dlm.daemon.nodeId].sort((a, b) => a - b);
  const change = { sequence: 0, joined: 0, removed: 0, failed: 0 };
  const space = {
    name,
    members: [],
    generation: known?.generation ?? 0,
    change,
    failed: [],
    locks: (known?.locks ?? []).map((lock) => ({ ...lock })),
  };
  dlm.lockspaces.unshift(space);
  kernelLog(world, machine.name, `dlm: ${name}: joining the lockspace group...`);
  for (const each of [{ machine, space }, ...others]) recover(world, each.machine, each.space, members);
  kernelLog(world, machine.name, `dlm: ${name}: join complete`);
  return space;
}

/** Leaves a lockspace and releases all of this node's locks in it. */
export function leaveLockspace(world: World, machine: Machine, name: string): void {
  const { dlm } = machine;
  if (!dlm || !lockspaceOf(machine, name)) return;
  dlm.lockspaces.splice(
    dlm.lockspaces.findIndex((space) => space.name === name),
    1,
  );
  for (const line of ['leaving the lockspace group...', 'group event done 0', 'release_lockspace final free'])
    kernelLog(world, machine.name, `dlm: ${name}: ${line}`);
  for (const { machine: other, space } of copiesOf(world, machine, name))
    recover(
      world,
      other,
      space,
      space.members.filter((id) => id !== dlm.daemon?.nodeId),
    );
}

/**
 * Acquires or converts a DLM lock, or releases it if `mode` is null. Returns false if another node holds a conflicting
 * lock.
 */
export function setLock(
  world: World,
  machine: Machine,
  name: string,
  resource: string,
  mode: DlmLock['mode'] | null,
): boolean {
  const node = machine.dlm?.daemon?.nodeId;
  if (node === undefined || (mode && hasConflictingLock(machine, name, resource, mode))) return false;
  for (const { space } of copiesOf(world, machine, name)) {
    const others = plain(space.locks).filter(
      (lock) => lock.orphaned || lock.resource !== resource || lock.node !== node,
    );
    space.locks = mode ? [...others, { resource, node, mode }] : others;
  }
  return true;
}

export function hasConflictingLock(machine: Machine, name: string, resource: string, mode: DlmLock['mode']): boolean {
  return (lockspaceOf(machine, name)?.locks ?? []).some(
    (lock) =>
      lock.resource === resource &&
      (lock.orphaned || lock.node !== machine.dlm?.daemon?.nodeId) &&
      (mode === 'ex' || lock.mode === 'ex'),
  );
}

export function ownLocks(machine: Machine, name: string): DlmLock[] {
  return (lockspaceOf(machine, name)?.locks ?? []).filter(
    ({ node, orphaned }) => !orphaned && node === machine.dlm?.daemon?.nodeId,
  );
}

/** Leaves a lock of this node without a process that could release it. It goes when the node leaves the lockspace. */
export function orphanLock(world: World, machine: Machine, name: string, resource: string): void {
  const isMeant = (lock: DlmLock) => lock.resource === resource && lock.node === machine.dlm?.daemon?.nodeId;

  for (const { space } of copiesOf(world, machine, name))
    space.locks = plain(space.locks).map((lock) => (isMeant(lock) ? { ...lock, orphaned: true } : lock));
}

/** Removes failed members from the lockspaces once that is safe, and suspends the cluster file systems until then. */
export function resumeLockspaces(world: World, machine: Machine): void {
  for (const space of machine.dlm?.lockspaces ?? []) {
    if (space.failed.length > 0 && machine.dlm?.daemon && !recoveryBlocker(machine))
      recover(
        world,
        machine,
        space,
        space.members.filter((id) => !space.failed.includes(id)),
      );
    if (space.filesystem)
      setVolumeSuspended({ world, machine, device: space.filesystem.device }, isStopped(machine, space));
  }
}

function recover(world: World, machine: Machine, space: Lockspace, members: readonly number[]): void {
  const added = members.filter((id) => !space.members.includes(id));
  const removed = space.members.filter((id) => !members.includes(id));
  const failed = removed.filter((id) => space.failed.includes(id));
  const sequence = space.change.sequence + 1;
  const generation = ++space.generation;
  const lines = [
    `dlm_recover ${2 * sequence - 1}`,
    ...removed.map((id) => `remove member ${id}`),
    ...added.toReversed().map((id) => `add member ${id}`),
    `dlm_recover_members ${members.length} nodes`,
    `generation ${generation} slots ${members.length} ${members.map((id, slot) => `${slot + 1}:${id}`).join(' ')}`,
    'dlm_recover_directory',
    `dlm_recover ${2 * sequence - 1} generation ${generation} done: 0 ms`,
  ];
  for (const line of lines) kernelLog(world, machine.name, `dlm: ${space.name}: ${line}`);
  if (space.filesystem) {
    const replays = members[0] === machine.dlm?.daemon?.nodeId;
    const steps = [
      'Trying to acquire journal glock...',
      ...(replays ? ['Looking at journal...', 'Replaying journal...', 'Done'] : ['Busy']),
    ];
    const journals = space.locks
      .filter(({ node }) => failed.includes(node))
      .map(({ resource }) => resource.slice(JOURNAL_LOCK.length));
    for (const line of [
      `recover generation ${generation} done`,
      ...journals.flatMap((id) => steps.map((step) => `jid=${id}: ${step}`)),
    ])
      kernelLog(world, machine.name, `gfs2: fsid=${space.filesystem.fsid}: ${line}`);
  }
  space.change = { sequence, joined: Math.min(1, added.length), removed: removed.length, failed: failed.length };
  space.members = [...members];
  space.failed = space.failed.filter((id) => members.includes(id));
  space.locks = plain(space.locks).filter(({ node }) => members.includes(node));
}

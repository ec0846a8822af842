/** Entering a new ring: corosync's services synchronize, and then its clients are notified. */

import { schedule } from '../kernel/events';
import { record } from '../kernel/history';
import { invariant } from '../kernel/invariant';
import { peek } from '../kernel/plain';
import { randomInteger } from '../kernel/random';
import { rawByte } from '../machine/bytes';
import { writeFile } from '../machine/files';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { dropStaleVote, remainingDeviceWait, requestDevicePoll } from './device';
import { cancelConsensusTimeout, scheduleDiscovery } from './gather';
import { hasWeakLink } from './hops';
import { corosyncLog } from './journal';
import { announce, membersOf, ringText } from './membership';
import { hasHalfLinkedOutsider } from './mesh';
import type { Form } from './messages';
import { type CorosyncMachine, clusterDaemons, type Daemon } from './nodes';
import { synchronizeVotes, updateTotalVotes } from './quorum';
import { isEqual, union, without } from './sets';
import { cancelTokenTimers, scheduleTokenCheck } from './token';

declare module '../kernel/events' {
  interface EventMap {
    /** The services of a daemon have synchronized with the new ring. */
    'corosync.synchronized': { machine: string };
    /** A daemon has found that its config_version is lower than another member's, and must exit. */
    'corosync.outdated': { machine: string };
  }
}

/** Minimum and maximum ms of service synchronization, for a single node and for several. */
const SYNC_MS = { alone: [1, 3], together: [15, 35] } as const;
/** Ms after which every member has entered a newly formed ring. */
const ENTERED_MS = 60;
/** On delayed links, the services took about this many of the token's rotations to synchronize. */
const SYNC_ROTATIONS = 9;

/** Enters a new ring when its commit token reaches this node. */
export function enterRing(world: World, machine: CorosyncMachine, form: Form): void {
  const { corosync } = machine;
  const { totem, nodeId } = corosync;
  if (!form.members.includes(nodeId) || form.ring.sequence <= totem.ring.sequence) return;
  invariant(form.ring.representative === Math.min(...form.members), 'the lowest member represents a ring');
  invariant(new Set(form.members).size === form.members.length, 'a ring lists each member once');
  const before = totem.members;
  const own = ringText(totem.ring);
  const together = form.members.filter((member) => before.includes(member) && form.previous[member] === own);
  const joined = without(form.members, together);
  const left = without(before, together);
  const failed = without(left, totem.leftCleanly);
  cancelTokenTimers(world, machine);
  cancelConsensusTimeout(world, machine);
  totem.state = 'operational';
  totem.ring = { ...form.ring };
  totem.members = [...form.members];
  totem.gather = null;
  totem.leftCleanly = [];
  totem.highestSequence = Math.max(totem.highestSequence, form.ring.sequence);
  totem.synchronizing = true;
  const rejoined = joined.filter((member) => corosync.quorum.members.includes(member));
  if (rejoined.length > 0) totem.rejoined = union(totem.rejoined ?? [], rejoined);
  totem.formedAt = world.now;
  totem.counters.recoveryEntered++;
  totem.counters.operationalEntered++;
  updateTotalVotes(machine);
  storeSequence(world, machine);
  updateKnownMembers(world, machine, joined, left);
  logMembership(world, machine, joined, left, failed);
  record(world, 'membership.formed', machine.name, {
    ring: ringText(totem.ring),
    members: [...totem.members],
    joined,
    left,
  });
  beginSynchronization(world, machine);
  scheduleDiscovery(world, machine, 'formed');
  scheduleTokenCheck(world, ENTERED_MS);
}

function beginSynchronization(world: World, machine: CorosyncMachine): void {
  const { totem } = machine.corosync;
  delete totem.traffic;
  delete totem.syncRotations;

  const daemons = peek(world, 'faults').length === 0 ? [] : clusterDaemons(world, machine);
  if (hasWeakLink(daemons.filter(({ corosync }) => totem.members.includes(corosync.nodeId)))) {
    totem.syncRotations = SYNC_ROTATIONS;
    return;
  }

  const [low, high] = totem.members.length === 1 ? SYNC_MS.alone : SYNC_MS.together;
  synchronizeAfter(world, machine, randomInteger(world, low, high));
}

export function synchronizeAfter(world: World, { name }: CorosyncMachine, delay: Millis): void {
  const key = `corosync.synchronized/${name}`;
  schedule(world, delay, 'corosync.synchronized', { machine: name }, { key, machine: name });
}

function logMembership(
  world: World,
  machine: CorosyncMachine,
  joined: readonly number[],
  left: readonly number[],
  failed: readonly number[],
): void {
  const { ring, members } = machine.corosync.totem;
  const list = (ids: readonly number[]) => `[${ids.length}]: ${ids.join(' ')}`;
  corosyncLog(world, machine, 'QUORUM', `Sync members${list(members)}`);
  if (joined.length > 0) corosyncLog(world, machine, 'QUORUM', `Sync joined${list(joined)}`);
  if (left.length > 0) corosyncLog(world, machine, 'QUORUM', `Sync left${list(left)}`);
  requestDevicePoll(world, machine);
  const changes = `${joined.length > 0 ? ` joined: ${joined.join(' ')}` : ''}${left.length > 0 ? ` left: ${left.join(' ')}` : ''}`;
  corosyncLog(world, machine, 'TOTEM', `A new membership (${ringText(ring)}) was formed. Members${changes}`);
  if (failed.length > 0) {
    corosyncLog(world, machine, 'TOTEM', `Failed to receive the leave message. failed: ${failed.join(' ')}`);
  }
}

/** Updates the member records that cmap shows as `runtime.members`. */
function updateKnownMembers(
  world: World,
  machine: CorosyncMachine,
  joined: readonly number[],
  left: readonly number[],
): void {
  const { corosync } = machine;
  const daemons = clusterDaemons(world, machine);
  for (const nodeId of corosync.totem.members) {
    const known = peek(corosync.known, String(nodeId));
    const daemon = nodeId === corosync.nodeId ? machine : daemons.find((each) => each.corosync.nodeId === nodeId);
    corosync.known[nodeId] = {
      machine: daemon?.name ?? known?.machine ?? '',
      address: knetAddresses(machine, nodeId),
      joinCount: (known?.joinCount ?? 0) + (joined.includes(nodeId) || !known ? 1 : 0),
      status: 'joined',
      configVersion: daemon?.corosync.settings.configVersion ?? 0,
    };
  }
  for (const nodeId of left) {
    const known = corosync.known[nodeId];
    if (known && !corosync.totem.members.includes(nodeId)) known.status = 'left';
  }
}

/** Formats a node's addresses on all links, e.g. `r(0) ip(192.168.90.110) `. */
function knetAddresses(machine: CorosyncMachine, nodeId: number): string {
  const { corosync } = machine;
  const addresses =
    nodeId === corosync.nodeId
      ? Object.entries(corosync.localAddresses)
      : Object.entries(peek(corosync.links, String(nodeId)) ?? {}).map(([number, link]) => [
          number,
          link.remoteAddress,
        ]);
  return addresses.map(([number, address]) => `r(${number}) ip(${address}) `).join('');
}

/** Path of the file that keeps the ring sequence number across restarts, as eight little-endian bytes. */
export function sequenceFile(nodeId: number): string {
  return `/var/lib/corosync/ringid_${nodeId}`;
}

function encodeSequence(sequence: number): string {
  let bytes = '';
  for (let rest = sequence; bytes.length < 8; rest = Math.floor(rest / 256)) bytes += rawByte(rest % 256);
  return bytes;
}

export function decodeSequence(bytes: string): number {
  let sequence = 0;
  for (const byte of [...bytes.slice(0, 6)].reverse()) sequence = sequence * 256 + (byte.charCodeAt(0) & 0xff);
  return sequence;
}

function storeSequence(world: World, machine: CorosyncMachine): void {
  const { ring } = machine.corosync.totem;
  writeFile(machine, sequenceFile(machine.corosync.nodeId), encodeSequence(ring.sequence), {
    time: world.epoch + world.now,
    mode: 0o600,
    makeParents: true,
  });
}

/** Finishes service synchronization on a new ring: counts the votes and notifies clients of the membership. */
export function finishSynchronization(world: World, machine: CorosyncMachine): void {
  const { corosync } = machine;
  const { totem, quorum } = corosync;
  if (totem.state !== 'operational' || !totem.synchronizing || totem.syncRotations !== undefined) return;
  const wait = remainingDeviceWait(world, machine);
  if (wait !== null) {
    synchronizeAfter(world, machine, wait);
    return;
  }
  invariant(totem.gather === null, 'services synchronize only after the membership is agreed');
  invariant(totem.members.includes(corosync.nodeId), 'a node is a member of its own ring');
  const newest = Math.max(...totem.members.map((member) => corosync.known[member]?.configVersion ?? 0));
  if (isOutdated(machine, newest)) {
    exitAsOutdated(world, machine, newest);
    return;
  }
  // Nobody finishes synchronizing with a member that is about to exit.
  const isLeaving = (other: Daemon) => totem.members.includes(other.corosync.nodeId) && isOutdated(other, newest);
  if (newest > 0 && clusterDaemons(world, machine).some(isLeaving)) return;
  totem.synchronizing = false;
  const before = quorum.members;
  // The next gathering begins before the services finish, so their clients hear of no change.
  if (isEqual(before, totem.members) && !totem.rejoined && hasHalfLinkedOutsider(world, machine)) return;
  quorum.ring = { ...totem.ring };
  quorum.members = [...totem.members];
  quorum.previousMembers = [...before];
  dropStaleVote(world, machine);
  synchronizeVotes(world, machine, without(before, quorum.members));
  if (corosync.settings.quorum.provider !== null) logMembers(world, machine);
  corosyncLog(world, machine, 'MAIN', 'Completed service synchronization, ready to provide service.');
  if (corosync.phase === 'starting') corosync.phase = 'running';
  const stayed = without(before, totem.rejoined ?? []).filter((member) => quorum.members.includes(member));
  delete totem.rejoined;
  announce(world, machine, {
    kind: 'membership',
    ringId: ringText(quorum.ring),
    members: membersOf(world, corosync, machine.name),
    joined: without(quorum.members, stayed),
    left: without(before, stayed),
    quorate: quorum.quorate,
  });
}

/** Whether a daemon's services synchronize with others for the first time since its start. */
function isFirstJoin({ corosync: { quorum, totem, known, nodeId } }: Daemon): boolean {
  if (totem.members.length < 2 || quorum.members.some((member) => member !== nodeId)) return false;
  return Object.entries(known).every(
    ([id, { joinCount }]) => Number(id) === nodeId || (totem.members.includes(Number(id)) && joinCount === 1),
  );
}

/** Whether a daemon joins with an older config_version than the members' newest. Version 0 means unset. */
function isOutdated(daemon: Daemon, newest: number): boolean {
  const own = daemon.corosync.settings.configVersion;
  return own !== 0 && own < newest && isFirstJoin(daemon);
}

function exitAsOutdated(world: World, machine: CorosyncMachine, newest: number): void {
  const own = machine.corosync.settings.configVersion;
  const text = `Received config version (${newest}) is different than my config version (${own})! Exiting`;
  corosyncLog(world, machine, 'CMAP', text, 'error');
  schedule(world, 0, 'corosync.outdated', { machine: machine.name }, { machine: machine.name });
}

/** Logs the member list, e.g. `Members[2]: 1 2`, after a membership change. */
function logMembers(world: World, machine: CorosyncMachine): void {
  const { members } = machine.corosync.quorum;
  corosyncLog(world, machine, 'QUORUM', `Members[${members.length}]: ${members.join(' ')}`);
}

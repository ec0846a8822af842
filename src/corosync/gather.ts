/**
 * Totem's membership protocol. Nodes exchange join messages that list the participating nodes (`processors`) and the
 * nodes considered failed (`failed`), until all remaining nodes agree. The lowest node then forms the ring. The real
 * daemon repeats its join message every 50 ms. Here it is sent only when its contents change or a link comes up, since
 * other repeats have no effect.
 */

import { cancelEvent, isPending, pendingEvents, schedule } from '../kernel/events';
import { record } from '../kernel/history';
import { invariant } from '../kernel/invariant';
import { plain } from '../kernel/plain';
import { randomInteger } from '../kernel/random';
import type { GatherState, RingId } from '../world/corosync';
import type { World } from '../world/world';
import { beginCommit } from './commit';
import { hasWeakLink } from './hops';
import { corosyncLog } from './journal';
import { canDeliver, msUntilLinkUp } from './links';
import { ringText } from './membership';
import { isFullMesh, missCommitToken } from './mesh';
import { broadcast, type Form, type Message, send, WIRE_MS } from './messages';
import { type CorosyncMachine, clusterDaemons, type Daemon, draftOf } from './nodes';
import { isEqual, isSubset, union, without } from './sets';
import { cancelTokenTimers } from './token';

declare module '../kernel/events' {
  interface EventMap {
    /** The consensus timeout expired before all nodes agreed on a membership. */
    'corosync.consensus': { machine: string };
    /** A node in the gather state resends its join message to the nodes that have not received it. */
    'corosync.repeat-join': { machine: string };
    /** A ring's representative sends a merge-detect message to a node outside the ring. */
    'corosync.merge-detect': { machine: string; to: string };
  }
}

/** Minimum and maximum ms until the commit token of a new ring reaches a member. */
const COMMIT_MS = [4, 14] as const;
/**
 * Delay ranges of a merge-detect message in ms. An idle ring sends one every 200 ms, and a new ring sends one at once.
 */
const MERGE_MS = { idle: [20, 200], formed: [1, 3] } as const;
/** Join messages are repeated every 50 ms. */
const JOIN_REPEAT_MS = [1, 50] as const;

function consensusKey(machine: CorosyncMachine): string {
  return `corosync.consensus/${machine.name}`;
}

/** Cancels the consensus timeout, once the membership is agreed. */
export function cancelConsensusTimeout(world: World, machine: CorosyncMachine): void {
  cancelEvent(world, consensusKey(machine));
}

/** Enters the gather state, to form a new ring from the current members and `others`. */
export function enterGather(
  world: World,
  machine: CorosyncMachine,
  others: readonly number[] = [],
  failed: readonly number[] = [],
): void {
  const { totem, nodeId } = machine.corosync;
  cancelTokenTimers(world, machine);
  cancelEvent(world, `corosync.synchronized/${machine.name}`);
  totem.state = 'gather';
  totem.synchronizing = false;
  delete totem.syncRotations;
  totem.counters.gatherEntered++;
  totem.gather = {
    processors: without(union(totem.members, union(others, [nodeId])), totem.leftCleanly),
    failed: without(failed, [nodeId]),
    agreed: [nodeId],
    since: world.now,
    excluded: false,
  };
  broadcastJoin(world, machine, totem.gather);
}

/**
 * Broadcasts this node's changed `processors` and `failed` sets. Agreement starts over, with a new consensus timeout.
 */
function broadcastJoin(world: World, machine: CorosyncMachine, gather: GatherState): void {
  const { corosync } = machine;
  gather.agreed = [corosync.nodeId];
  schedule(
    world,
    corosync.settings.totem.consensus,
    'corosync.consensus',
    { machine: machine.name },
    { key: consensusKey(machine), machine: machine.name },
  );
  broadcast(world, machine, joinMessage(machine, gather));
}

function joinMessage(machine: CorosyncMachine, gather: GatherState): Message {
  return {
    kind: 'join',
    processors: [...gather.processors],
    failed: [...gather.failed],
    sequence: Math.max(machine.corosync.totem.highestSequence, machine.corosync.totem.ring.sequence),
  };
}

/** Handles a join message from another node. */
export function receiveJoin(
  world: World,
  machine: CorosyncMachine,
  from: number,
  join: Extract<Message, { kind: 'join' }>,
): void {
  const { totem, nodeId } = machine.corosync;
  totem.highestSequence = Math.max(totem.highestSequence, join.sequence);
  // A node that left cleanly stays excluded, even if other nodes have not received its leave message yet.
  if (totem.leftCleanly.includes(from)) return;
  const processors = without(join.processors, totem.leftCleanly);
  const failed = without(join.failed, totem.leftCleanly);
  if (totem.state === 'operational') {
    const member = totem.members.includes(from);
    // Ignore a stale join message from a member, and one from a non-member that lists this node as failed.
    if (member ? join.sequence < totem.ring.sequence : join.failed.includes(nodeId)) return;
    enterGather(world, machine, union(processors, [from]), without(failed, [nodeId]));
  }
  const gather = totem.gather;
  if (totem.state !== 'gather' || gather === null || gather.failed.includes(from)) return;
  if (join.failed.includes(nodeId)) {
    excludeSender(world, machine, gather, from);
  } else if (!totem.members.includes(from) && failed.some((each) => totem.members.includes(each))) {
    // A node outside this ring cannot declare this ring's members failed.
    return;
  } else if (isEqual(processors, gather.processors) && isEqual(failed, gather.failed)) {
    gather.agreed = union(gather.agreed, [from]);
    formRingIfAgreed(world, machine, gather);
  } else if (isSubset(processors, gather.processors) && isSubset(failed, gather.failed)) {
    scheduleJoinRepeat(world, machine.name);
  } else {
    gather.processors = union(gather.processors, union(processors, [from]));
    gather.failed = union(gather.failed, without(failed, [nodeId]));
    broadcastJoin(world, machine, gather);
    // The sender's timeout may be the only one, so its next repeat of this message would bring the agreement.
    const isSame = isEqual(processors, gather.processors) && isEqual(failed, gather.failed);
    if (isSame && !isFullMesh(reachedDaemons(world, machine, processors))) gather.agreed = union(gather.agreed, [from]);
    formRingIfAgreed(world, machine, gather);
  }
}

/**
 * Marks the sender as failed because it marked this node as failed. If the sender was in this node's old ring, this
 * node waits another consensus timeout before forming its own ring, as measured by cutting links between pairs of real
 * nodes.
 */
function excludeSender(world: World, machine: CorosyncMachine, gather: GatherState, from: number): void {
  gather.failed = union(gather.failed, [from]);
  gather.excluded ||= machine.corosync.totem.members.includes(from);
  broadcastJoin(world, machine, gather);
  formRingIfAgreed(world, machine, gather);
}

/** This daemon, and those with these ids that it can send to. */
const reachedDaemons = (world: World, machine: CorosyncMachine, nodeIds: readonly number[]): Daemon[] =>
  clusterDaemons(world, machine).filter(
    (to) => nodeIds.includes(to.corosync.nodeId) && (to.name === machine.name || canDeliver(machine, to)),
  );

/** Forms the ring if all remaining nodes have agreed and this node has the lowest id among them. */
function formRingIfAgreed(world: World, machine: CorosyncMachine, gather: GatherState): void {
  const { totem, nodeId } = machine.corosync;
  const members = without(gather.processors, gather.failed);
  invariant(!gather.failed.includes(nodeId), 'a node never declares itself failed');
  if (gather.excluded || !isSubset(members, gather.agreed) || members[0] !== nodeId) return;
  const receivers = reachedDaemons(world, machine, members);
  if (!isFullMesh(receivers)) {
    missCommitToken(world, receivers, totem.members);
    return;
  }
  const sequence = Math.max(totem.highestSequence, totem.ring.sequence) + 4;
  totem.state = 'commit';
  totem.counters.commitEntered++;
  cancelConsensusTimeout(world, machine);
  const previous = Object.fromEntries(
    receivers.map(({ corosync }) => [corosync.nodeId, ringText(corosync.totem.ring)]),
  );
  const form: Form = { kind: 'form', ring: { representative: nodeId, sequence }, members, previous };
  if (hasWeakLink(receivers)) {
    const agreeing = receivers.filter(({ corosync }) => corosync.totem.gather !== null);
    for (const member of agreeing) cancelConsensusTimeout(world, draftOf(world, member));
    beginCommit(world, machine, agreeing, form);
    return;
  }
  // The commit token passes from member to member, and is retransmitted until a recovering link carries it.
  const held = Math.max(
    0,
    ...receivers.map((from, at) => msUntilLinkUp(world, from, receivers[(at + 1) % receivers.length] ?? from)),
  );
  for (const to of receivers) {
    const delay = members.length === 1 ? WIRE_MS : randomInteger(world, COMMIT_MS[0], COMMIT_MS[1]);
    send(world, machine, to, form, held + delay);
  }
}

/** Handles the consensus timeout by marking the nodes that have not agreed as failed. */
export function consensusTimedOut(world: World, machine: CorosyncMachine): void {
  const gather = machine.corosync.totem.gather;
  if (machine.corosync.totem.state !== 'gather' || gather === null) return;
  machine.corosync.totem.counters.consensusTimeouts++;
  const silent = without(without(gather.processors, gather.failed), gather.agreed);
  gather.excluded = false;
  gather.failed = union(gather.failed, silent);
  broadcastJoin(world, machine, gather);
  formRingIfAgreed(world, machine, gather);
}

/** Handles a member's leave message by forming a ring without that member at once. */
export function receiveLeave(world: World, machine: CorosyncMachine, from: number): void {
  const { totem } = machine.corosync;
  const concerns = totem.members.includes(from) || totem.gather?.processors.includes(from) === true;
  if (!concerns) return;
  totem.leftCleanly = union(totem.leftCleanly, [from]);
  if (totem.state === 'operational') {
    enterGather(world, machine);
  }
  const gather = totem.gather;
  if (totem.state !== 'gather' || gather === null) return;
  gather.processors = without(gather.processors, [from]);
  gather.failed = without(gather.failed, [from]);
  broadcastJoin(world, machine, gather);
  formRingIfAgreed(world, machine, gather);
}

/** Handles a merge-detect message from the representative of another ring. */
export function receiveMerge(world: World, machine: CorosyncMachine, from: number, ring: RingId): void {
  const { totem } = machine.corosync;
  const foreign = totem.ring.representative !== ring.representative || totem.ring.sequence !== ring.sequence;
  totem.highestSequence = Math.max(totem.highestSequence, ring.sequence);
  // The message is stale if a member sent it before entering the current ring.
  const stale = totem.members.includes(from) && ring.sequence < totem.ring.sequence;
  if (totem.state !== 'operational' || !foreign || stale) return;
  record(world, 'membership.merging', machine.name, { heard: from });
  enterGather(world, machine, [from]);
}

/**
 * Schedules merge-detect messages between rings that can reach each other, and repeats join messages that may have been
 * missed. Called when a link to a node comes up (`idle`) or the node enters a ring (`formed`).
 */
export function scheduleDiscovery(world: World, machine: CorosyncMachine, why: keyof typeof MERGE_MS): void {
  const { name } = machine;
  const daemons = clusterDaemons(world, machine);
  const self = daemons.filter((each) => each.name === name);
  const pending = new Set(pendingEvents(world).map((event) => event.key));
  for (const from of daemons) {
    for (const to of from.name === name ? daemons : self) {
      const news = sendsJoinTo(from, to);
      if (from.name === to.name || !(news || wouldMerge(from, to)) || !canDeliver(from, to)) continue;
      const payload = { machine: from.name, to: to.name };
      if (news) {
        if (!hasAgreed(from, to)) scheduleJoinRepeat(world, from.name);
      } else {
        const key = `corosync.merge-detect/${from.name}/${to.name}`;
        const delay = randomInteger(world, MERGE_MS[why][0], MERGE_MS[why][1]);
        if (!pending.has(key)) schedule(world, delay, 'corosync.merge-detect', payload, { key, machine: from.name });
      }
    }
  }
}

/** Schedules a repeat of this node's join message, unless one is already pending. */
function scheduleJoinRepeat(world: World, machine: string): void {
  const key = `corosync.repeat-join/${machine}`;
  if (isPending(world, key)) return;
  const delay = randomInteger(world, JOIN_REPEAT_MS[0], JOIN_REPEAT_MS[1]);
  schedule(world, delay, 'corosync.repeat-join', { machine }, { key, machine });
}

function sendsJoinTo({ corosync }: Daemon, to: Daemon): boolean {
  const { gather, state } = corosync.totem;
  return state === 'gather' && gather !== null && !gather.failed.includes(to.corosync.nodeId);
}

/** Whether the second daemon has already received and agreed with the first daemon's current join message. */
function hasAgreed({ corosync: from }: Daemon, { corosync: to }: Daemon): boolean {
  const [said, heard] = [from.totem.gather, to.totem.gather];
  if (to.totem.state !== 'gather' || said === null || heard === null || !heard.agreed.includes(from.nodeId))
    return false;
  return isEqual(said.processors, heard.processors) && isEqual(said.failed, heard.failed);
}

function wouldMerge({ corosync: from }: Daemon, { corosync: to }: Daemon): boolean {
  if (from.phase !== 'running' || from.totem.state !== 'operational' || to.totem.state !== 'operational') return false;
  const { ring } = from.totem;
  if (ring.representative !== from.nodeId) return false;
  return to.totem.ring.representative !== ring.representative || to.totem.ring.sequence !== ring.sequence;
}

/** Resends the join message to the nodes that have not yet agreed with it. */
export function repeatJoin(world: World, machine: CorosyncMachine): void {
  const { gather } = machine.corosync.totem;
  if (gather === null) return;
  const from: Daemon = { name: machine.name, power: machine.power, corosync: plain(machine.corosync) };
  broadcast(world, machine, joinMessage(machine, gather), (to) => sendsJoinTo(from, to) && !hasAgreed(from, to));
}

export function sendMergeDetect(world: World, from: CorosyncMachine, to: CorosyncMachine): void {
  if (wouldMerge(from, to)) send(world, from, to, { kind: 'merge', ring: { ...from.corosync.totem.ring } });
}

/** Handles the token timeout by starting to form a new membership. */
export function tokenLost(world: World, machine: CorosyncMachine): void {
  const { totem, settings } = machine.corosync;
  if (totem.state === 'commit') {
    totem.counters.commitTokenLost = (totem.counters.commitTokenLost ?? 0) + 1;
    enterGather(world, machine);
    return;
  }
  if (totem.state !== 'operational') return;
  const { token, consensus } = settings.totem;
  totem.counters.operationalTokenLost++;
  const text = `A processor failed, forming new configuration: token timed out (${token}ms), waiting ${consensus}ms for consensus.`;
  corosyncLog(world, machine, 'TOTEM', text);
  record(world, 'token.lost', machine.name, { token, consensus });
  enterGather(world, machine);
}

/**
 * votequorum: counts votes and tracks whether the partition is quorate. Follows votequorum(5) and recordings of real
 * clusters.
 */

import { cancelEvent, schedule } from '../kernel/events';
import { record } from '../kernel/history';
import { invariant } from '../kernel/invariant';
import { plain } from '../kernel/plain';
import { setEntry } from '../kernel/records';
import type { CorosyncSettings, CorosyncState, VotequorumState } from '../world/corosync';
import type { World } from '../world/world';
import { decideQuorum, type QuorumInputs, votesNeeded } from './decision';
import { corosyncLog } from './journal';
import { announce } from './membership';
import { type CorosyncMachine, clusterDaemons } from './nodes';
import { configuredVotes, votesAtStart } from './quorum-options';

declare module '../kernel/events' {
  interface EventMap {
    /** The last_man_standing window of a daemon is over. */
    'corosync.last-man': { machine: string };
  }
}

/** Returns votequorum's state at daemon startup. */
export function initialVotes(settings: CorosyncSettings, nodeId: number): VotequorumState {
  const own = settings.nodes.find((node) => node.nodeId === nodeId)?.votes ?? 1;
  const { device } = settings.quorum;
  const expectedVotes = Math.max(votesAtStart(settings.quorum, settings.nodes), device ? own + device.votes : 0);
  const twoNode = settings.quorum.twoNode;
  return {
    quorate: settings.quorum.provider === null,
    ring: { representative: nodeId, sequence: 0 },
    members: [],
    expectedVotes,
    needed: votesNeeded(expectedVotes, twoNode, 1),
    totalVotes: own,
    votes: Object.fromEntries(settings.nodes.map((node) => [node.nodeId, node.votes])),
    expectedByNode: { [nodeId]: expectedVotes },
    waiting: settings.quorum.waitForAll,
    twoNode,
    ends: null,
    expectedBarrier: expectedVotes,
    device: null,
  };
}

/** Highest number of votes that any known node expects. */
export function highestExpected(quorum: VotequorumState): number {
  return Math.max(quorum.expectedVotes, ...Object.values(quorum.expectedByNode));
}

/**
 * Exchanges votes and expected votes among the members, then recalculates quorum. `left` lists the nodes that have just
 * left the membership.
 */
export function synchronizeVotes(world: World, machine: CorosyncMachine, left: readonly number[]): void {
  const { corosync } = machine;
  const { quorum } = corosync;
  const others = clusterDaemons(world, machine).filter(
    (each) => each.name !== machine.name && quorum.members.includes(each.corosync.nodeId),
  );
  // Only members that came with quorum pass their expected votes on. Some have already counted the new ring.
  quorum.wasQuorate = quorum.quorate;
  const cameQuorate = ({ quorum: theirs, settings }: CorosyncState) =>
    settings.quorum.provider !== null &&
    (theirs.ring.sequence === quorum.ring.sequence ? (theirs.wasQuorate ?? theirs.quorate) : theirs.quorate);
  // Without such a member, a node whose corosync.conf gives another number keeps it.
  const isAlike = (each: CorosyncState) => each.quorum.expectedBarrier === quorum.expectedBarrier;
  const members = [corosync, ...others.map((each) => each.corosync)];
  const quorate = members.filter(cameQuorate);
  const askedFor = quorate.length > 0 ? quorate : members.filter(isAlike);
  quorum.expectedVotes = Math.max(...askedFor.map((each) => each.quorum.expectedVotes));
  for (const { corosync: other } of others) {
    if (other.settings.quorum.provider === null) quorum.votes[other.nodeId] = 0;
    else noteVotes(quorum, other.nodeId, other.quorum.votes[other.nodeId] ?? 1);
    // wait_for_all ends for a node that joins an already quorate partition.
    if (quorum.waiting && cameQuorate(other) && !other.quorum.waiting) quorum.waiting = false;
  }
  quorum.expectedByNode = { [corosync.nodeId]: quorum.expectedVotes };
  for (const { corosync: other } of others) quorum.expectedByNode[other.nodeId] = quorum.expectedVotes;
  if (corosync.settings.quorum.allowDownscale && left.length > 0) downscale(corosync.quorum);
  recalculateQuorum(world, machine);
  restartLastManWindow(world, machine);
}

function noteVotes(quorum: VotequorumState, nodeId: number, votes: number): void {
  quorum.votes[nodeId] = votes;
  quorum.reportedVotes ??= {};
  quorum.reportedVotes[nodeId] = votes;
}

/** Updates the vote total for a new ring. Quorum itself is decided later, when all services have synchronized. */
export function updateTotalVotes(machine: CorosyncMachine): void {
  const { quorum, totem, settings } = machine.corosync;
  if (settings.quorum.provider === null || quorum.members.length === 0) return;
  quorum.ring = { representative: totem.ring.representative, sequence: quorum.ring.sequence };
  quorum.totalVotes = votesOf(quorum, totem.members);
}

/** allow_downscale: lowers expected votes to the members' total, but not below the configured value. */
function downscale(quorum: VotequorumState): void {
  const total = votesOf(quorum, quorum.members);
  if (total < quorum.expectedVotes) quorum.expectedVotes = Math.max(quorum.expectedBarrier, total);
}

function votesOf(quorum: VotequorumState, members: readonly number[]): number {
  const votes = members.reduce((sum, nodeId) => sum + (quorum.votes[nodeId] ?? 1), 0);
  return votes + deviceVotes(quorum);
}

function deviceVotes({ device }: VotequorumState): number {
  return device?.alive && device.votesCast ? device.votes : 0;
}

/** Returns the lowest and the highest of the given node ids. */
export function nodeIdRange(nodes: readonly number[]): { lowest: number; highest: number } {
  return { lowest: Math.min(...nodes), highest: Math.max(...nodes) };
}

/** Collects the current inputs to a daemon's quorum decision. */
export function quorumInputsOf({ settings, quorum }: Pick<CorosyncState, 'settings' | 'quorum'>): QuorumInputs {
  const cast = deviceVotes(quorum);
  return {
    options: { ...settings.quorum, twoNode: quorum.twoNode },
    members: quorum.members,
    previous: quorum.previousMembers ?? [],
    memberVotes: votesOf(quorum, quorum.members) - cast,
    deviceVotes: cast,
    expected: quorum.expectedVotes,
    waiting: quorum.waiting,
    ends: quorum.ends,
  };
}

/** Counts the votes and decides quorum. Returns whether quorum was gained or lost. */
function recalculateQuorum(world: World, machine: CorosyncMachine): boolean {
  const { corosync } = machine;
  const { quorum, settings } = corosync;
  if (settings.quorum.provider === null) return false;
  const { quorate, reason, votes, expected, needed } = decideQuorum(quorumInputsOf(plain(corosync)));
  invariant(
    // corosync-quorumtool accepts vote counts beyond JavaScript's safe integer range.
    !quorate ||
      2 * votes > expected ||
      !Number.isSafeInteger(expected) ||
      quorum.twoNode ||
      settings.quorum.autoTieBreaker,
    'quorum without a majority needs two_node or auto_tie_breaker',
  );
  invariant(!(quorate && quorum.waiting) || votes === expected, 'wait_for_all ends only with every vote present');
  quorum.totalVotes = votes;
  quorum.expectedVotes = expected;
  quorum.expectedByNode[corosync.nodeId] = expected;
  quorum.needed = needed;
  const wasWaiting = quorum.waiting;
  const lost = quorum.quorate && !quorate;
  // Losing quorum makes a cluster with wait_for_all wait again.
  quorum.waiting = settings.quorum.waitForAll && !quorate;
  if (quorate) quorum.ends = nodeIdRange(quorum.members);
  logWaiting(world, machine, wasWaiting, lost);
  if (quorate === quorum.quorate) return false;
  quorum.quorate = quorate;
  corosyncLog(
    world,
    machine,
    'QUORUM',
    quorate
      ? 'This node is within the primary component and will provide service.'
      : 'This node is within the non-primary component and will NOT provide any services.',
  );
  record(world, quorate ? 'quorum.gained' : 'quorum.lost', machine.name, { votes, expected, needed, reason });
  return true;
}

function logWaiting(world: World, machine: CorosyncMachine, wasWaiting: boolean, lost: boolean): void {
  const { quorum, nodeId } = machine.corosync;
  if (!quorum.waiting) return;
  // As in recordings, a lone node logs the waiting message three times, and after a loss of quorum only the lowest node
  // logs it.
  let times = 0;
  if (lost) times = quorum.members[0] === nodeId ? 1 : 0;
  else if (wasWaiting) times = quorum.members.length === 1 ? 3 : 1;
  for (; times > 0; times--) logWaitingForAll(world, machine);
}

/** Logs `Waiting for all cluster members.` with the current and expected votes. */
export function logWaitingForAll(world: World, machine: CorosyncMachine): void {
  const { totalVotes, expectedVotes } = machine.corosync.quorum;
  const text = `Waiting for all cluster members. Current votes: ${totalVotes} expected_votes: ${expectedVotes}`;
  corosyncLog(world, machine, 'VOTEQ', text);
}

/**
 * Restarts the last_man_standing window. When it expires, expected votes are lowered to those of the remaining nodes.
 */
function restartLastManWindow(world: World, machine: CorosyncMachine): void {
  const { settings, quorum } = machine.corosync;
  const key = `corosync.last-man/${machine.name}`;
  cancelEvent(world, key);
  // last_man_standing works only if every node has exactly one vote.
  if (!settings.quorum.lastManStanding || quorum.members.some((nodeId) => quorum.votes[nodeId] !== 1)) return;
  if (!quorum.quorate || quorum.totalVotes >= quorum.expectedVotes) return;
  const window = settings.quorum.lastManStandingWindow;
  schedule(world, window, 'corosync.last-man', { machine: machine.name }, { key, machine: machine.name });
}

/** Lowers expected votes to the current total when the last_man_standing window expires. */
export function lastManWindowOver(world: World, machine: CorosyncMachine): void {
  const { quorum } = machine.corosync;
  if (!quorum.quorate || quorum.totalVotes >= quorum.expectedVotes) return;
  changeExpected(machine, quorum.totalVotes);
  recalculateQuorum(world, machine);
}

function changeExpected(machine: CorosyncMachine, expected: number): void {
  const { quorum } = machine.corosync;
  quorum.expectedVotes = expected;
  for (const nodeId of Object.keys(quorum.expectedByNode)) setEntry(quorum.expectedByNode, nodeId, expected);
}

/**
 * Whether votequorum accepts a new number of expected votes. It must be at least the current votes, and they must
 * still make a quorum.
 */
export function acceptsExpectedVotes(machine: CorosyncMachine, expected: number): boolean {
  const { quorum } = machine.corosync;
  const needed = votesNeeded(expected, quorum.twoNode, quorum.members.length);
  return expected > 0 && expected >= quorum.totalVotes && needed <= quorum.totalVotes;
}

/** Whether votequorum accepts a node's new number of votes: the partition must have a quorum with it. */
export function acceptsNodeVotes(machine: CorosyncMachine, nodeId: number, votes: number): boolean {
  const quorum = plain(machine.corosync.quorum);
  const total = votesOf({ ...quorum, votes: { ...quorum.votes, [nodeId]: votes } }, quorum.members);
  return votesNeeded(quorum.expectedVotes, quorum.twoNode, quorum.members.length) <= total;
}

/** Applies a new number of expected votes that was sent to all members. */
export function setExpected(world: World, machine: CorosyncMachine, expected: number): void {
  changeExpected(machine, expected);
  recalculateAndNotify(world, machine);
}

/** Applies a node's new number of votes that was sent to all members. */
export function setVotes(world: World, machine: CorosyncMachine, nodeId: number, votes: number): void {
  noteVotes(machine.corosync.quorum, nodeId, votes);
  recalculateAndNotify(world, machine);
}

/** Ends wait_for_all at an administrator's request (`pcs quorum unblock`). */
export function cancelWaiting(world: World, machine: CorosyncMachine): void {
  const { quorum, settings } = machine.corosync;
  if (!settings.quorum.waitForAll || !quorum.waiting) return;
  quorum.waiting = false;
  // The request makes votequorum read its configuration again, which undoes last_man_standing.
  changeExpected(machine, configuredVotes(settings.quorum, settings.nodes));
  recalculateAndNotify(world, machine);
}

/** Applies the node votes, expected votes and two_node setting of a reloaded configuration. */
export function reloadVotes(world: World, machine: CorosyncMachine): void {
  const { quorum, settings } = machine.corosync;
  // A member that is no longer listed has no votes.
  const unlisted = quorum.members.map((nodeId) => [nodeId, 0]);
  quorum.votes = Object.fromEntries([...unlisted, ...settings.nodes.map((node) => [node.nodeId, node.votes])]);
  quorum.twoNode = settings.quorum.twoNode;
  quorum.expectedBarrier = configuredVotes(settings.quorum, settings.nodes);
  changeExpected(machine, quorum.expectedBarrier);
  recalculateAndNotify(world, machine);
}

/** Takes over what a member has reloaded, which matters if this node's own file says something else. */
export function adoptVotes(
  world: World,
  machine: CorosyncMachine,
  nodeId: number,
  { votes, expected }: { votes: number; expected: number },
): void {
  const { quorum } = machine.corosync;
  if (quorum.votes[nodeId] === votes && quorum.expectedVotes >= expected) return;

  noteVotes(quorum, nodeId, votes);
  changeExpected(machine, Math.max(quorum.expectedVotes, expected));
  recalculateAndNotify(world, machine);
}

/** Recalculates quorum without a membership change, and notifies clients if quorum was gained or lost. */
export function recalculateAndNotify(world: World, machine: CorosyncMachine): void {
  const { quorum } = machine.corosync;
  if (!recalculateQuorum(world, machine)) return;
  corosyncLog(world, machine, 'QUORUM', `Members[${quorum.members.length}]: ${quorum.members.join(' ')}`);
  announce(world, machine, { kind: 'quorum', quorate: quorum.quorate });
}

/** votequorum's own verdict. While a new ring waits for the quorum device, it is ahead of what clients were told. */
export function hasEnoughVotes({ settings, quorum, totem }: CorosyncState): boolean {
  if (!totem.synchronizing || quorum.device === null) return quorum.quorate;
  const next = { ...quorum, members: totem.members, previousMembers: quorum.members };
  return decideQuorum(quorumInputsOf({ settings, quorum: next })).quorate;
}

/** votequorum's flags as corosync-quorumtool prints them. */
export function quorumFlags(corosync: CorosyncState): string[] {
  const { settings, quorum } = corosync;
  return [
    quorum.twoNode ? '2Node' : '',
    hasEnoughVotes(corosync) ? 'Quorate' : '',
    settings.quorum.waitForAll ? 'WaitForAll' : '',
    settings.quorum.lastManStanding ? 'LastManStanding' : '',
    settings.quorum.autoTieBreaker && settings.quorum.device === null ? 'AutoTieBreaker' : '',
    settings.quorum.allowDownscale ? 'AllowDownscale' : '',
    quorum.device !== null ? 'Qdevice' : '',
  ].filter(Boolean);
}

/** Decides whether a partition is quorate and why, as votequorum does. The functions here are pure. */
import type { QuorumSettings } from '../world/corosync';

/** The inputs to the quorum decision. */
export interface QuorumInputs {
  options: QuorumSettings;
  /** Node ids of this partition. */
  members: readonly number[];
  /** Node ids of the previous membership. */
  previous: readonly number[];
  /** Sum of the members' votes. */
  memberVotes: number;
  /** Votes that the quorum device casts for this partition. */
  deviceVotes: number;
  /** Highest number of votes that any member expects. */
  expected: number;
  /** Whether wait_for_all is still waiting for all nodes to join, after startup or after a loss of quorum. */
  waiting: boolean;
  /**
   * Lowest and highest node id of this node's last quorate partition; null if it has not been quorate since startup.
   */
  ends: { lowest: number; highest: number } | null;
}

/** The reason for a quorum decision. The first three grant quorum and the others deny it. */
export type QuorumReason =
  /** The partition has more than half of the expected votes. */
  | 'majority'
  /** two_node is set, so one vote is enough for quorum. */
  | 'two-node'
  /** The partition has half of the votes and contains the tie-breaker node. */
  | 'tie-won'
  /** The partition has half of the votes but lacks the tie-breaker node. */
  | 'tie-lost'
  /** wait_for_all withholds quorum until all nodes are present at the same time. */
  | 'waiting'
  | 'no-majority';

export interface QuorumDecision {
  quorate: boolean;
  reason: QuorumReason;
  /** Total votes of the partition, including the quorum device's. */
  votes: number;
  expected: number;
  /** Votes required for quorum. */
  needed: number;
}

/**
 * Returns the votes required for quorum: a majority, or one vote if two_node is set and there are at most two voters.
 */
export function votesNeeded(expected: number, twoNode: boolean, voters: number): number {
  return twoNode && voters <= 2 ? 1 : Math.floor(expected / 2) + 1;
}

export function decideQuorum(ballot: QuorumInputs): QuorumDecision {
  const { options, members, deviceVotes } = ballot;
  const votes = ballot.memberVotes + deviceVotes;
  const expected = Math.max(ballot.expected, votes);
  const needed = votesNeeded(expected, options.twoNode, members.length + (deviceVotes > 0 ? 1 : 0));
  const verdict = (quorate: boolean, reason: QuorumReason): QuorumDecision => ({
    quorate,
    reason,
    votes,
    expected,
    needed,
  });
  if (ballot.waiting && votes !== expected) return verdict(false, 'waiting');
  if (votes >= needed) return verdict(true, needed * 2 > expected ? 'majority' : 'two-node');
  if (!isTie(ballot, votes, expected, needed)) return verdict(false, 'no-majority');
  return hasTieBreaker(ballot) ? verdict(true, 'tie-won') : verdict(false, 'tie-lost');
}

/**
 * Whether auto_tie_breaker applies: the partition has half of the votes (rounded down) and the nodes that left cannot
 * form a majority.
 */
function isTie({ options, members, previous }: QuorumInputs, votes: number, expected: number, needed: number) {
  if (!options.autoTieBreaker || options.device !== null) return false;
  return votes === Math.floor(expected / 2) && previous.length - members.length < needed;
}

function hasTieBreaker({ options, ends, members, previous }: QuorumInputs): boolean {
  const { autoTieBreakerNode: wanted } = options;
  if (wanted === 'lowest' || wanted === 'highest') return ends !== null && members.includes(ends[wanted]);
  // The partition wins if it contains a listed node, unless a node earlier in the list was in the previous membership
  // and may therefore be in the other half.
  const first = wanted.findIndex((nodeId) => members.includes(nodeId));
  return first >= 0 && !wanted.slice(0, first).some((nodeId) => previous.includes(nodeId));
}

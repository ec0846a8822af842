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

const GRANTING: readonly QuorumReason[] = ['majority', 'two-node', 'tie-won'];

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
  return isPair(twoNode, voters) ? 1 : half(expected) + 1;
}

const half = (votes: number) => Math.floor(votes / 2);

const isPair = (twoNode: boolean, voters: number) => twoNode && voters <= 2;

/**
 * The node whose side wins a tie. Of a list, votequorum(5) takes the first that is on either side of the split.
 */
export function decidingNode({ options, members, previous, ends }: QuorumInputs): number | undefined {
  const choice = options.autoTieBreakerNode;
  if (typeof choice === 'string') return ends?.[choice];
  const bothSides = new Set([...previous, ...members]);
  return choice.find((node) => bothSides.has(node));
}

/** Whether this side has half of the votes, and the nodes that it has just lost cannot have more. */
function isTie({ members, previous, memberVotes }: QuorumInputs, expected: number): boolean {
  const lost = previous.filter((node) => !members.includes(node)).length;
  const otherSide = Math.min(lost, expected - memberVotes);
  return memberVotes === half(expected) && otherSide <= memberVotes;
}

/** Counts a partition's votes, and gives the first reason that applies to it. */
export function decideQuorum(inputs: QuorumInputs): QuorumDecision {
  const { options, members, memberVotes, deviceVotes, waiting } = inputs;
  const votes = memberVotes + deviceVotes;
  const expected = Math.max(inputs.expected, votes);
  const voters = members.length + Math.sign(deviceVotes);
  const needed = votesNeeded(expected, options.twoNode, voters);
  const breaksTie = options.autoTieBreaker && options.device === null && isTie(inputs, expected);

  const reasons: [QuorumReason, applies: boolean][] = [
    ['waiting', waiting && votes < expected],
    ['two-node', votes >= needed && isPair(options.twoNode, voters)],
    ['majority', votes >= needed],
    ['tie-won', breaksTie && members.some((node) => node === decidingNode(inputs))],
    ['tie-lost', breaksTie],
  ];
  const reason = reasons.find(([, applies]) => applies)?.[0] ?? 'no-majority';
  return { quorate: GRANTING.includes(reason), reason, votes, expected, needed };
}

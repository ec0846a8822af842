/** Explains as data why a partition is quorate or not, and what the result would be with other quorum options. */

import { entryOf } from '../kernel/records';
import type { CorosyncState, QuorumSettings } from '../world/corosync';
import type { World } from '../world/world';
import { decideQuorum, type QuorumDecision, votesNeeded } from './decision';
import { clusterOn } from './identity';
import { liveDaemons, nodeLabel } from './nodes';
import { nodeIdRange, quorumInputsOf } from './quorum';
import { configuredVotes, optionLookup, quorumOptions, quorumRefusal } from './quorum-options';

type Daemon = Pick<CorosyncState, 'settings' | 'quorum' | 'known'>;

/** An option in the `quorum` section of corosync.conf that differs from its default. */
export type QuorumFlag =
  'two_node' | 'wait_for_all' | 'auto_tie_breaker' | 'last_man_standing' | 'allow_downscale' | 'device';

export interface Voter {
  nodeId: number;
  name: string;
  votes: number;
}

export interface QuorumExplanation extends QuorumDecision {
  members: Voter[];
  /** Nodes of the cluster that aren't in this partition. */
  missing: Voter[];
  /** Votes of the quorum device, and whether this partition has them. */
  device: { votes: number; cast: boolean } | null;
  flags: { option: QuorumFlag /** Whether this option changed the quorum decision. */; decided: boolean }[];
  /** With last_man_standing: the expected and required votes after the window expires, if no other node leaves. */
  next: { after: number; expected: number; needed: number } | null;
}

export interface PartitionExplanation extends QuorumExplanation {
  /** Names of the machines that share this view of the partition. */
  machines: string[];
}

/** Hypothetical changes to the quorum configuration. */
export interface Supposition {
  /**
   * Keys below `quorum` in corosync.conf, e.g. `{ auto_tie_breaker: '1', 'device.votes': '1' }`. Null removes a key.
   */
  options: Readonly<Record<string, string | null>>;
  /** Whether the quorum device, if any, votes for this partition. Defaults to its current vote. */
  deviceVotes?: boolean;
}

/** Explains each partition as its members see it, ordered by lowest node id. */
export function explainPartitions(world: World): PartitionExplanation[] {
  const groups = new Map<string, PartitionExplanation>();
  for (const { name, corosync } of liveDaemons(world)) {
    if (corosync.quorum.members.length === 0) continue;
    const { members, quorate } = corosync.quorum;
    const key = `${clusterOn(name, corosync)} ${members.join(' ')} ${quorate}`;
    const group = groups.get(key);
    if (group) group.machines.push(name);
    else groups.set(key, { machines: [name], ...explainQuorum(corosync) });
  }
  return [...groups.values()];
}

/** Returns a node's quorum decision together with its inputs. */
export function explainQuorum(corosync: Daemon): QuorumExplanation {
  const { settings, quorum } = corosync;
  const ballot = quorumInputsOf(corosync);
  // Losing quorum reactivates wait_for_all. In that case the reason to report is the missing majority.
  const verdict = decideQuorum({ ...ballot, waiting: ballot.waiting && !lacksMajority(ballot) });
  return buildExplanation(corosync, settings.quorum, { ...verdict, quorate: quorum.quorate });
}

function lacksMajority(ballot: ReturnType<typeof quorumInputsOf>): boolean {
  return !decideQuorum({ ...ballot, waiting: false }).quorate;
}

/**
 * Explains the same partition as if other quorum options had been set from the start. Replays three memberships: all
 * nodes that this node has seen, the previous membership and the current one. Returns the error message instead if
 * votequorum would refuse to start with those options.
 */
export function supposeQuorum(corosync: Daemon, supposition: Supposition): QuorumExplanation | string {
  const { settings, quorum, known } = corosync;
  const given = givenOptions(settings.entries, supposition.options);
  const refusal = quorumRefusal(given, settings.nodes);
  if (refusal !== null) return refusal;
  const options = quorumOptions(given, settings.nodes);
  const cast = options.device !== null && (supposition.deviceVotes ?? quorum.device?.votesCast ?? false);
  const met = settings.nodes.map((node) => node.nodeId).filter((nodeId) => nodeId in known);
  const memberships = [met, quorum.previousMembers ?? [], quorum.members].filter((each) => each.length > 0);
  const state = {
    expected: configuredVotes(options, settings.nodes),
    waiting: options.waitForAll,
    ends: null as ReturnType<typeof nodeIdRange> | null,
    previous: [] as readonly number[],
  };
  let verdict: QuorumDecision | null = null;
  for (const members of memberships) {
    // Assume that the last_man_standing window expired between one membership and the next.
    if (verdict?.quorate && options.lastManStanding) state.expected = verdict.votes;
    const memberVotes = members.reduce((sum, nodeId) => sum + (quorum.votes[nodeId] ?? 1), 0);
    const deviceVotes = cast ? (options.device?.votes ?? 0) : 0;
    verdict = decideQuorum({ options, members, memberVotes, deviceVotes, ...state });
    state.expected = verdict.expected;
    if (verdict.quorate) state.ends = nodeIdRange(members);
    state.waiting = options.waitForAll && !verdict.quorate && state.ends === null;
    state.previous = members;
  }
  return buildExplanation(corosync, options, verdict as QuorumDecision, cast);
}

/** Returns a lookup of the configured quorum options with `changes` applied. */
function givenOptions(entries: readonly { key: string; value: string }[], changes: Supposition['options']) {
  const given = optionLookup(entries);
  return (key: string) => (entryOf(changes, key) === undefined ? given(key) : (entryOf(changes, key) ?? undefined));
}

function buildExplanation(
  { settings, quorum }: Daemon,
  options: QuorumSettings,
  verdict: QuorumDecision,
  cast = quorum.device?.votesCast ?? false,
): QuorumExplanation {
  const voters = settings.nodes.map(
    (node): Voter => ({
      nodeId: node.nodeId,
      name: nodeLabel(node),
      votes: quorum.votes[node.nodeId] ?? node.votes,
    }),
  );
  const { quorate, votes, expected } = verdict;
  const falls = options.lastManStanding && quorate && votes < expected;
  return {
    ...verdict,
    members: voters.filter((voter) => quorum.members.includes(voter.nodeId)),
    missing: voters.filter((voter) => !quorum.members.includes(voter.nodeId)),
    device: options.device && { votes: options.device.votes, cast },
    flags: flagsOf(options, verdict, cast, configuredVotes(options, settings.nodes)),
    next: falls
      ? {
          after: options.lastManStandingWindow,
          expected: votes,
          needed: votesNeeded(votes, options.twoNode, quorum.members.length),
        }
      : null,
  };
}

function flagsOf(
  options: QuorumSettings,
  verdict: QuorumDecision,
  cast: boolean,
  configured: number,
): QuorumExplanation['flags'] {
  const { reason, votes, needed } = verdict;
  const deviceVotes = cast ? (options.device?.votes ?? 0) : 0;
  const flags: [QuorumFlag, on: boolean, decided: boolean][] = [
    ['two_node', options.twoNode, reason === 'two-node'],
    ['wait_for_all', options.waitForAll, reason === 'waiting'],
    ['auto_tie_breaker', options.autoTieBreaker, reason === 'tie-won'],
    ['last_man_standing', options.lastManStanding, reason === 'majority' && votes < votesNeeded(configured, false, 0)],
    ['allow_downscale', options.allowDownscale, false],
    ['device', options.device !== null, verdict.quorate && deviceVotes > 0 && votes - deviceVotes < needed],
  ];
  return flags.filter(([, on]) => on).map(([option, , decided]) => ({ option, decided }));
}

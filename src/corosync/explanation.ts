/** Why a partition is quorate or not, as data: for pages that explain it and ask *what if?* */

import { entryOf } from '../kernel/records';
import type { CorosyncState, QuorumSettings } from '../world/corosync';
import type { World } from '../world/world';
import { decide, type Verdict, votesNeeded } from './decision';
import { clusterOf } from './identity';
import { liveDaemons, nodeLabel } from './nodes';
import { ballotOf, endsOf } from './quorum';
import { configuredVotes, givenIn, quorumOptions, quorumRefusal } from './quorum-options';

type Daemon = Pick<CorosyncState, 'settings' | 'quorum' | 'known'>;

/** An option of corosync.conf's section `quorum` that isn't at its default. */
export type QuorumFlag =
  | 'two_node'
  | 'wait_for_all'
  | 'auto_tie_breaker'
  | 'last_man_standing'
  | 'allow_downscale'
  | 'device';

export interface Voter {
  nodeId: number;
  name: string;
  votes: number;
}

export interface QuorumExplanation extends Verdict {
  members: Voter[];
  /** Nodes of the cluster that aren't in this partition. */
  missing: Voter[];
  /** Votes of the quorum device, and whether this partition has them. */
  device: { votes: number; cast: boolean } | null;
  flags: { option: QuorumFlag /** Without it the outcome would be another one. */; decided: boolean }[];
  /** last_man_standing: what will be expected when the window is over and nobody else has gone. */
  next: { after: number; expected: number; needed: number } | null;
}

export interface PartitionExplanation extends QuorumExplanation {
  /** The simulated machines that see it so. */
  machines: string[];
}

/** What would be otherwise. */
export interface Supposition {
  /** Keys below `quorum` in corosync.conf, e.g. `{ auto_tie_breaker: '1', 'device.votes': '1' }`; null takes one out. */
  options: Readonly<Record<string, string | null>>;
  /** Whether the quorum device, if there is one, votes for this partition; as it does now unless given. */
  deviceVotes?: boolean;
}

/** Each partition as its members see it, that of the lowest node first. */
export function explainPartitions(world: World): PartitionExplanation[] {
  const groups = new Map<string, PartitionExplanation>();
  for (const { name, corosync } of liveDaemons(world)) {
    if (corosync.quorum.members.length === 0) continue;
    const { members, quorate } = corosync.quorum;
    const key = `${clusterOf(corosync)} ${members.join(' ')} ${quorate}`;
    const group = groups.get(key);
    if (group) group.machines.push(name);
    else groups.set(key, { machines: [name], ...explainQuorum(corosync) });
  }
  return [...groups.values()];
}

/** What a node's votequorum decided, and from what. */
export function explainQuorum(corosync: Daemon): QuorumExplanation {
  const { settings, quorum } = corosync;
  const ballot = ballotOf(corosync);
  // A node that waited for all and isn't quorate was told to wait again: that isn't why it lost.
  const verdict = decide({ ...ballot, waiting: ballot.waiting && !lacksMajority(ballot) });
  return describe(corosync, settings.quorum, { ...verdict, quorate: quorum.quorate });
}

function lacksMajority(ballot: ReturnType<typeof ballotOf>): boolean {
  return !decide({ ...ballot, waiting: false }).quorate;
}

/**
 * The same partition, had the options been others all the time: the nodes that this one has met were all together, then the
 * membership before the present one, then this. A string says why votequorum would refuse to start so.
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
    ends: null as ReturnType<typeof endsOf> | null,
    previous: [] as readonly number[],
  };
  let verdict: Verdict | null = null;
  for (const members of memberships) {
    // The window of last_man_standing passed between one membership and the next.
    if (verdict?.quorate && options.lastManStanding) state.expected = verdict.votes;
    const memberVotes = members.reduce((sum, nodeId) => sum + (quorum.votes[nodeId] ?? 1), 0);
    const deviceVotes = cast ? (options.device?.votes ?? 0) : 0;
    verdict = decide({ options, members, memberVotes, deviceVotes, ...state });
    state.expected = verdict.expected;
    if (verdict.quorate) state.ends = endsOf(members);
    state.waiting = options.waitForAll && !verdict.quorate && state.ends === null;
    state.previous = members;
  }
  return describe(corosync, options, verdict as Verdict, cast);
}

/** The options as the file has them, with some otherwise. */
function givenOptions(entries: readonly { key: string; value: string }[], changes: Supposition['options']) {
  const given = givenIn(entries);
  return (key: string) => (entryOf(changes, key) === undefined ? given(key) : (entryOf(changes, key) ?? undefined));
}

function describe(
  { settings, quorum }: Daemon,
  options: QuorumSettings,
  verdict: Verdict,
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
  verdict: Verdict,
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

/** Joins what the inputs and the logs tell into one list of events. Where both tell of one, the log has the better time. */

import { addAgentReasons } from '../evidence/agent-reasons';
import { failuresMet, loggedRuns } from '../evidence/logged-runs';
import type { Plan } from '../evidence/plans';
import { mergeRuns, type Run } from '../evidence/run';
import { between, byTime, NEVER } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import type { Secrets } from '../secrets';
import { actionEvents } from './actions';
import { refuteConfirmations, withoutFalseMove } from './confirmations';
import { corosyncEvents, daemonEvents } from './corosync';
import { type FencingEvent, isAttempted, type NodeEvent, ofKind, type StoryEvent } from './events';
import { failureEvents, loggedConditions } from './failures';
import { type FencingSources, fencingEvents } from './fencing';
import { loggedAttributes, loggedChanges } from './logged-changes';
import { type Absence, loggedMembership } from './logged-membership';
import type { Narrator } from './narrator';

/** An input follows a change within this time, the election of a DC included. */
const REACTION_MS = 90_000;
/** An attribute is written after its dampening, and then leads to a decision. */
const DAMPENING_MS = 35_000;

export interface Evidence extends Pick<FencingSources, 'levelOf'> {
  readonly narrator: Narrator;
  readonly facts: LogFacts;
  readonly plans: readonly Plan[];
  readonly recorded: readonly Run[];
  /** Corosync's token timeout; null if corosync.conf is not among the files. */
  readonly tokenMs: number | null;
  readonly secrets: Secrets;
  /** How far the logs' clocks are ahead of UTC, in ms. */
  readonly zone: number;
}

export interface Gathered {
  /** In the order of time. */
  readonly events: StoryEvent[];
  readonly runs: Run[];
  readonly absences: Absence[];
}

export function gather(evidence: Evidence): Gathered {
  const { narrator, facts, plans, secrets } = evidence;
  const known = mergeRuns(loggedRuns(facts), evidence.recorded);
  // Within one second, a failure comes before its recovery.
  const runs = [...failuresMet(known, facts, evidence.zone), ...known].sort(byTime);
  addAgentReasons(runs, facts);
  const [firstStep = 0] = narrator.memberships.keys();
  const actions = actionEvents(plans, runs, (run) => narrator.sightings.wasActive(run, firstStep), facts.isComplete);
  const failures = failureEvents(runs, secrets);
  const fencing = fencingEvents({ ...evidence, failures, membershipAt: (step) => narrator.memberships.get(step) });
  refuteConfirmations(fencing, facts);
  const membership = loggedMembership(facts, fencing, evidence.tokenMs);
  const logged = [...membership.events, ...loggedChanges(facts, secrets), ...loggedAttributes(facts, secrets)].sort(
    byTime,
  );
  const { joined, unlogged } = join(narrator.events, logged);
  const decided = actions.toSorted(byTime);
  const events = [
    ...daemonEvents(facts),
    ...corosyncEvents(facts),
    ...joined.filter((event) => event.kind !== 'resource'),
    ...failures,
    ...ofKind(joined, 'resource'),
    ...loggedConditions(facts, ofKind(joined, 'resource')),
    ...fencing,
    ...actions.map((action) => withoutFalseMove(action, fencing)),
  ].filter(
    (event) =>
      !followsFencing(event, fencing) &&
      (event.kind !== 'attribute' || between(decided, event.time, event.time + DAMPENING_MS).length > 0),
  );
  const moves = ofKind(events, 'node').sort(byTime);
  explainUnseen(fencing, moves);
  noteReturns(fencing, moves);
  const absences = [
    ...membership.absences,
    ...absencesOf(ofKind(unlogged, 'node'), ofKind(joined, 'node').sort(byTime), evidence.tokenMs),
  ];
  return { events: events.sort(byTime), runs, absences };
}

/** Events with the same key may be the same. Null for those that only inputs tell of. */
function subjectOf(event: StoryEvent): string | null {
  switch (event.kind) {
    case 'node':
      return `${event.node} ${event.change === 'left' ? 'lost' : event.change}`;
    case 'quorum':
      return `quorum ${event.isQuorate}`;
    case 'attribute':
      return `${event.node} ${event.setting}`;
    default:
      return event.kind === 'configuration' ? event.kind : null;
  }
}

function join(
  derived: readonly StoryEvent[],
  logged: readonly StoryEvent[],
): { joined: StoryEvent[]; unlogged: StoryEvent[] } {
  const bySubject = Map.groupBy(logged, subjectOf);
  const replaced = new Set<StoryEvent>();
  const unlogged: StoryEvent[] = [];
  const kept = derived.filter((event) => {
    const isDeparture = event.kind === 'node' && ['lost', 'left', 'joined'].includes(event.change);
    const from = isDeparture
      ? (event.after ?? Number.NEGATIVE_INFINITY) - REACTION_MS
      : event.time - (event.kind === 'configuration' ? 3_000 : REACTION_MS);
    const near = between(bySubject.get(subjectOf(event)) ?? [], from, event.time + 2_000);
    if (event.kind === 'configuration' || event.kind === 'quorum') {
      // The input knows more of these, such as the earlier values and the policy.
      const same = near.filter(
        (each) =>
          !replaced.has(each) &&
          (each.kind !== 'quorum' ||
            event.kind !== 'quorum' ||
            each.members.some((name) => event.members.includes(name))),
      );
      for (const each of same) replaced.add(each);
      event.sources.push(...same.flatMap(({ sources }) => sources));
      if (same[0]) event.time = same[0].time;
      return true;
    }
    const same = near.at(-1);
    if (same) same.sources.push(...event.sources);
    else unlogged.push(event);
    return !same;
  });
  return { joined: [...kept, ...logged.filter((event) => !replaced.has(event))], unlogged };
}

/** A node that is fenced drops out as a result. */
function followsFencing(event: StoryEvent, fencing: readonly FencingEvent[]): boolean {
  if (event.kind !== 'node' || (event.change !== 'lost' && event.change !== 'left')) return false;
  return fencing.some((each) => {
    const end = (each.doneAt ?? each.cleanAt ?? NEVER) + REACTION_MS / 3;
    const isForLoss = ['left-cluster', 'never-seen', 'active-there', 'logged'].includes(each.cause);
    const wasDone = each.outcome === 'done' && each.node === event.node;
    return (
      wasDone && !isForLoss && each.time - 1_000 <= (event.silentAt ?? event.time) && (event.after ?? event.time) <= end
    );
  });
}

/** A new DC has never seen the nodes that it lost together with the old one. */
function explainUnseen(fencing: readonly FencingEvent[], nodes: readonly NodeEvent[]): void {
  for (const event of fencing.filter((each) => each.cause === 'never-seen' && isAttempted(each)))
    if (
      between(nodes, event.time - REACTION_MS, event.time).some(
        ({ node, change }) => node === event.node && change === 'lost',
      )
    )
      event.cause = 'left-cluster';
}

/** A node's return doesn't cancel its fencing. Only a second loss tells such a return from a quick boot after the fencing. */
function noteReturns(fencing: readonly FencingEvent[], nodes: readonly NodeEvent[]): void {
  for (const event of fencing) {
    const { node, time, doneAt } = event;
    if (event.outcome !== 'done' || event.cause !== 'left-cluster' || doneAt === null) continue;

    const own = between(nodes, time, doneAt + REACTION_MS / 3).filter(
      (each) => each.node === node && !each.isMinorityView,
    );
    const back = own.find((each) => each.change === 'joined' && each.time < doneAt);
    const loss = back && own.find((each) => each.change === 'lost' && each.time > back.time);
    if (!back || !loss || (loss.silentAt ?? doneAt) > doneAt + 1_000) continue;

    event.rejoinedAt = back.time;
    event.sources.push(...back.sources.slice(0, 1));
  }
}

/** Those that only inputs show. The input before may be of a time when the node was gone and not yet missed. */
function absencesOf(unlogged: readonly NodeEvent[], all: readonly NodeEvent[], tokenMs: number | null): Absence[] {
  return unlogged
    .filter(({ change }) => change === 'lost' || change === 'left')
    .map(({ node, time, after, sources }) => ({
      node,
      from: after === null ? null : after - (tokenMs === null ? REACTION_MS : 2.2 * tokenMs + 1_000),
      noticed: time,
      to: all.find((each) => each.node === node && each.change === 'joined' && each.time >= time)?.time ?? NEVER,
      sources,
    }));
}

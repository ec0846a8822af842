/** Groups the events and outages that belong together, finds what began each group, and ranks them by their impact. */

import { between, byTime, NEVER } from '../evidence/source';
import { beginningOf, isAttempted, type StoryEvent } from '../story/events';
import type { Outage } from './outage';
import type { SplitBrain } from './split-brains';
import type { Statement } from './statement';

export interface Episode {
  readonly time: number;
  readonly outages: readonly Outage[];
  /** Inferred from the order of events; null if the files show nothing that could be it. */
  readonly cause: StoryEvent | null;
  /** Why no cause is named, though the files may hold one. */
  readonly doubt?: Statement;
  /** In the order of time, without the cause. */
  readonly events: readonly StoryEvent[];
  readonly impact: number;
}

/** Troubles that are further apart are told separately. */
const GAP_MS = 8_000;
/** Beyond this, a long outage draws in only what is about its own resource. */
const REACH_MS = 180_000;
/** How long before a decision the change that led to it may lie: an attribute's dampening, or an election. */
const TRIGGER_MS = 35_000;
/** A change of the configuration leads to its decision at once. */
const AT_ONCE_MS = 5_000;

export function isTrouble(event: StoryEvent): boolean {
  switch (event.kind) {
    case 'fencing':
    case 'failure':
    case 'daemon':
    case 'corosync':
      return true;
    case 'quorum':
      return !event.isQuorate && !event.isStartUp;
    case 'node':
      return event.change === 'lost';
    case 'resource':
      return event.change !== 'cleared' && event.change !== 'disabled';
    case 'action':
      return event.isBlocked;
    default:
      return false;
  }
}

/** The time for which an event makes an episode, if it does. */
function extentOf(event: StoryEvent): [from: number, to: number] | null {
  const { kind, time } = event;
  if (kind === 'fencing')
    return [time, Math.min(event.doneAt ?? event.cleanAt ?? NEVER, time + (isAttempted(event) ? REACH_MS : 0))];
  if (kind === 'node') return event.change === 'lost' ? [event.silentAt ?? time, time + GAP_MS] : null;
  if (kind === 'failure' && event.operation !== 'monitor') return [time - (event.timeoutMs ?? 0), time];
  if (kind === 'resource') return event.change === 'multiple-active' ? [time, time] : null;
  return kind !== 'action' && kind !== 'corosync' && isTrouble(event) ? [time, time] : null;
}

/**
 * The gravest first. `events` are in the order of time. A fence device that keeps failing its own monitor would join unrelated
 * incidents and be taken for their cause, so such troubles are told apart.
 */
export function episodesOf(
  all: readonly StoryEvent[],
  outages: readonly Outage[],
  splitBrains: readonly SplitBrain[],
  isService: (resource: string) => boolean,
): Episode[] {
  // A failed stop gets the node fenced, whatever the resource.
  const isFailedStop = (event: StoryEvent) => event.kind === 'failure' && event.operation === 'stop';
  const isOfDevice = (event: StoryEvent) =>
    event.kind === 'action'
      ? !event.resources.some(isService)
      : 'resource' in event && !isService(event.resource) && !isFailedStop(event);
  const ofDevices = all.filter((event) => isOfDevice(event) || event.kind === 'configuration');
  const episodes = [
    ...grouped(
      all.filter((event) => !isOfDevice(event)),
      outages,
    ),
    ...grouped(ofDevices, []),
  ];
  return splitBrains.reduce(joinedBy, episodes).sort((a, b) => b.impact - a.impact || a.time - b.time);
}

export const eventsOf = ({ cause, events }: Episode): readonly StoryEvent[] => (cause ? [cause, ...events] : events);

/** Joins the recovery from a split brain to the loss that began it. Whatever happened between them stays apart. */
function joinedBy(episodes: Episode[], { loss, finding }: SplitBrain): Episode[] {
  if (!finding) return episodes;

  const split = episodes.find((episode) => eventsOf(episode).includes(loss));
  const recovery = episodes.find((episode) => eventsOf(episode).includes(finding));
  if (!split || !recovery || split === recovery) return episodes;

  // Another trouble at the time of the recovery keeps its own cause. But a node that was stalled sees the same split only then.
  const { cause } = recovery;
  const isLateView = cause?.kind === 'node' && cause.seenBy === loss.node && cause.time <= finding.time;
  if (cause && isOrigin(cause) && !isLateView) return episodes;

  const outages = [...split.outages, ...recovery.outages];
  const events = [...new Set([...split.events, ...eventsOf(recovery)])].sort(byTime);
  const joined = { ...split, outages, events, impact: impactOf(outages, events) };
  return [...episodes.filter((episode) => episode !== split && episode !== recovery), joined];
}

function grouped(events: readonly StoryEvent[], outages: readonly Outage[]): Episode[] {
  const seeds = [
    ...events.flatMap((event) => {
      const extent = extentOf(event);
      return extent ? { time: extent[0], to: extent[1], outage: null } : [];
    }),
    ...outages.map((outage) => ({ time: outage.time, to: Math.min(outage.to.latest, outage.time + REACH_MS), outage })),
  ].sort(byTime);
  const onsets = events
    .flatMap((event) =>
      event.kind === 'node' && event.change === 'lost' ? { time: event.silentAt ?? event.time } : [],
    )
    .sort(byTime);
  const groups: { from: number; to: number; outages: Outage[]; hasTrouble?: boolean }[] = [];
  for (const { time, to, outage } of seeds) {
    const last = groups.at(-1);
    // An orderly move that has ended is no cause of a node's loss, however soon that follows.
    const isNewLoss = !last?.hasTrouble && between(onsets, time, time + 2_000).length > 0;
    if (!last || time > last.to + (isNewLoss ? 2_000 : GAP_MS)) groups.push({ from: time, to, outages: [] });
    const group = groups.at(-1) as (typeof groups)[number];
    group.to = Math.max(group.to, to);
    if (outage) group.outages.push(outage);
    else group.hasTrouble = true;
  }
  return groups.map(({ from, to, outages: own }, at): Episode => {
    const previous = groups[at - 1]?.to ?? Number.NEGATIVE_INFINITY;
    const until = Math.min(to + GAP_MS / 2, (groups[at + 1]?.from ?? NEVER) - 2_001);
    const earlier = between(events, Math.max(previous, from - REACH_MS), from - 2_001);
    // An action is decided before its operations begin.
    const within = [
      ...earlier.filter((event) => event.kind === 'action' && (event.doneAt ?? 0) >= from),
      ...between(events, from - 2_000, until),
    ];
    const cause = causeOf(earlier, within, from, own);
    const endings = own
      .filter(({ to: end }) => end.latest > until && end.latest < NEVER)
      .flatMap(({ resource, to: end }) =>
        between(events, until + 1, end.latest)
          .filter((event) => event.kind === 'action' && event.outcome === 'done' && event.resources.includes(resource))
          .slice(-1),
      );
    const rest = [
      ...new Set([
        ...earlier.filter((event) => cause && event.time >= cause.time && reachOf(event) > 0),
        ...within,
        ...endings,
      ]),
    ].filter((event) => event !== cause);
    return {
      time: Math.min(from, cause?.time ?? NEVER),
      outages: own,
      cause,
      events: rest,
      impact: impactOf(own, within),
    };
  });
}

/** What happens to a cluster from outside, as opposed to what it then does. */
function isOrigin(event: StoryEvent): boolean {
  if (event.kind === 'failure') return event.operation === 'monitor';
  if (event.kind === 'fencing') return event.cause === 'client';
  return event.kind === 'daemon' || (event.kind === 'node' && event.change === 'lost');
}

/** How long after it a change may still be what led to a decision; 0 if it leads to none. */
function reachOf(event: StoryEvent): number {
  if (event.kind === 'configuration') return AT_ONCE_MS;
  if (event.kind === 'attribute') return TRIGGER_MS;
  if (event.kind === 'resource') return event.change === 'cleared' ? AT_ONCE_MS : 0;
  if (event.kind !== 'node' || event.change === 'dc' || event.change === 'standby-on-fail' || event.change === 'booted')
    return 0;
  if (event.after === null) return 0;
  return ['shutdown', 'left', 'joined'].includes(event.change) ? TRIGGER_MS : AT_ONCE_MS;
}

function causeOf(
  earlier: readonly StoryEvent[],
  within: readonly StoryEvent[],
  from: number,
  outages: readonly Outage[],
): StoryEvent | null {
  const onset = (event: StoryEvent) => (event.kind === 'node' ? (event.silentAt ?? event.time) : event.time);
  const origins = within.filter(isOrigin).sort((a, b) => onset(a) - onset(b));
  // Both sides of a split see it at once, and the side that carried on tells it better.
  const earliest = origins.filter((event) => onset(event) <= onset(origins[0] ?? event) + 2_000);
  const credible = earliest.filter((event) => event.kind !== 'node' || !event.isMinorityView);
  // Of nodes that were lost together, the outage leads back to the one that ran the resource.
  const host =
    credible[0]?.kind === 'node'
      ? credible.find((event) => event.kind === 'node' && outages[0]?.before === event.node)
      : undefined;
  const origin = host ?? credible[0] ?? earliest[0];
  const reaction = within.find((event) => event.kind === 'action' || (extentOf(event) && event.kind !== 'node'));
  if (origin && onset(origin) <= Math.min(from + 2_000, (reaction?.time ?? NEVER) + 1_000)) {
    if (origin.kind !== 'node') return origin;
    // A fencing by hand whose request is cut off may have caused the loss as well as followed it.
    if (
      within.some(
        (event) =>
          event.kind === 'fencing' &&
          event.cause === 'client' &&
          event.node === origin.node &&
          event.outcome === 'done' &&
          event.doneAt === event.time,
      )
    )
      return null;
    // Why a node was lost may be in its own log, which shows it only afterwards.
    const inner = within.find(
      (event) =>
        (event.kind === 'daemon' || (event.kind === 'corosync' && event.change === 'stalled')) &&
        event.node === origin.node &&
        beginningOf(event) <= onset(origin) + 2_000,
    );
    return inner ?? origin;
  }
  // A fencing or a recovery answers a trouble. If the files lack that, no change that happened to precede it is its cause.
  const isAnswer =
    reaction?.kind === 'fencing'
      ? reaction.cause === 'left-cluster' || reaction.cause === 'logged'
      : reaction?.kind === 'action' && reaction.verb === 'Recover';
  if (isAnswer && reaction && reaction.time <= from + 2_000 && !within.some(({ kind }) => kind === 'failure'))
    return null;
  const decidedAt = Math.min(from, reaction?.time ?? NEVER);
  const triggers = [...earlier, ...within].filter(
    (event) => event.time <= decidedAt + 1_000 && decidedAt - event.time <= reachOf(event) && reachOf(event) > 0,
  );
  // An attribute changes and a node leaves as effects too, so they count last.
  const rank = (event: StoryEvent) =>
    event.kind === 'attribute'
      ? 3
      : event.kind === 'node' && ['left', 'joined'].includes(event.change)
        ? 2
        : Number(decidedAt - event.time > AT_ONCE_MS);
  const [trigger] = triggers.sort(
    (a, b) => rank(a) - rank(b) || Math.abs(decidedAt - a.time) - Math.abs(decidedAt - b.time),
  );
  // Of nodes that leave one after the other, the last only tips the balance. One that is back has no part in it.
  const isShutdown = (event: StoryEvent) =>
    event.kind === 'node' &&
    event.change === 'shutdown' &&
    !triggers.some(
      (each) => each.kind === 'node' && each.change === 'joined' && each.node === event.node && each.time > event.time,
    );
  if (trigger) return isShutdown(trigger) ? (triggers.filter(isShutdown).sort(byTime)[0] ?? trigger) : trigger;
  // A transition that is under way holds back the decision on a change. A restart without a failure shows that there was one.
  const change = earlier.findLast(({ kind, time }) => kind === 'configuration' && decidedAt - time <= TRIGGER_MS);
  const isRestart = reaction?.kind === 'action' && reaction.verb === 'Restart';
  if (change && isRestart && !within.some(isTrouble)) return change;
  const first = within.find((event) => (extentOf(event)?.[0] ?? NEVER) <= from + 2_000);
  return first && first.kind !== 'fencing' ? first : null;
}

/** In seconds of an outage that somebody asked for. One that follows a trouble weighs more, and one that lasts most. */
function impactOf(outages: readonly Outage[], events: readonly StoryEvent[]): number {
  const troubles = events.filter((event) => extentOf(event));
  const secondsOf = ({ minMs, from, to }: Outage) => {
    const most = to.latest - from.earliest;
    return (
      (to.latest === NEVER
        ? minMs + (troubles.length > 0 ? 600_000 : 60_000)
        : Number.isFinite(most)
          ? (minMs + Math.min(most, minMs + 60_000)) / 2
          : minMs) / 1000
    );
  };
  const longest = Math.max(0, ...outages.map(secondsOf));
  const weightOf = (event: StoryEvent) =>
    event.kind === 'resource'
      ? 600
      : event.kind === 'fencing' && isAttempted(event)
        ? event.outcome === 'failed'
          ? 120
          : 15
        : 5;
  return longest * (troubles.length > 0 ? 3 : 1) + Math.max(0, ...troubles.map(weightOf));
}

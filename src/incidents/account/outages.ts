/** The times in which a resource served on no node, with bounds that follow from the evidence. */

import { nodesIn, type Plan } from '../evidence/plans';
import { placeKey, type Sightings } from '../evidence/sightings';
import { type Bounds, between, byTime, NEVER, type Source } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import { ofKind } from '../story/events';
import type { Gathered } from '../story/gather';
import type { Absence } from '../story/logged-membership';
import { clonedResources, hasRestartedBy } from './clones';
import { withKilledUnit } from './killed-units';
import type { Outage } from './outage';
import { type Change, type Reset, type Role, type State, timelineOf, unknownTimeline } from './timeline';
import { type Watch, watcher } from './watch';

export interface Availability {
  readonly outages: Outage[];
  /** Where resources are up when the files end. */
  readonly places: {
    readonly resource: string;
    readonly role: Role;
    readonly node: string;
    readonly sources: readonly Source[];
  }[];
  /** The resources that were up or had trouble, and that the files don't show up at their end. */
  readonly missing: Pick<Outage, 'resource' | 'role' | 'sources'>[];
}

export interface OutageEvidence extends Gathered {
  readonly facts: LogFacts;
  readonly plans: readonly Plan[];
  readonly sightings: Sightings;
  /** When the files end. */
  readonly end: number;
}

/** Without a CIB, the fencer's lines or the usual names have to tell a fence device. */
const FENCE_NAME = /fenc|stonith/i;

/** Tells the resources that serve from the fence devices. */
export function serviceTest({ kinds }: Sightings, facts: LogFacts): (resource: string) => boolean {
  const devices = new Set(facts.of('device', 'device-result').map(({ device }) => device));
  return (resource) => !(kinds.get(resource)?.isFenceDevice ?? (devices.has(resource) || FENCE_NAME.test(resource)));
}

export function availabilityOf(evidence: OutageEvidence): Availability {
  const { runs, facts, sightings } = evidence;
  const ofPlace = Map.groupBy(runs, placeKey);
  const actions = facts.of('action');
  const beliefs = Map.groupBy(
    [
      ...actions
        .filter(({ verb, details }) => verb !== 'Start' && !/^Stopped/.test(details))
        .map((action) => ({
          resource: action.instance.replace(/:\d+$/, ''),
          node: nodesIn(action)[0] ?? '',
          time: action.time,
          isPromoted: /^(Promoted|Master)\b/.test(action.details),
        })),
      ...facts
        .of('stranded')
        .map(({ resource, node, time, task }) => ({ resource, node, time, isPromoted: task === 'demote' })),
    ],
    placeKey,
  );
  const cloned = clonedResources(facts);
  const isService = serviceTest(sightings, facts);
  const [absences, resets] = [
    Map.groupBy([...evidence.absences, ...impliedAbsences(evidence)], ({ node }) => node),
    Map.groupBy(resetsOf(evidence), ({ node }) => node),
  ];
  const stalls = Map.groupBy(facts.of('stall'), ({ witness }) => witness);
  const places = [...new Set([...ofPlace.keys(), ...sightings.places.keys(), ...beliefs.keys()])].map((key) => {
    const [resource = '', node = ''] = key.split(' ');
    const own = {
      runs: ofPlace.get(key) ?? [],
      sightings: sightings.places.get(key) ?? [],
      beliefs: beliefs.get(key) ?? [],
    };
    return {
      resource,
      node,
      ...own,
      absences: absences.get(node) ?? [],
      resets: resets.get(node) ?? [],
      stalls: stalls.get(node) ?? [],
    };
  });
  const departures = [
    ...ofKind(evidence.events, 'fencing').filter(({ outcome }) => outcome === 'done'),
    ...evidence.absences.map(({ node, from, noticed, sources }) => ({ node, time: from ?? noticed, sources })),
  ].sort(byTime);
  const reunions = reunionsOf(facts, resets);
  const watch = watcher(evidence);
  const found: Availability = { outages: [], places: [], missing: [] };
  for (const [resource, own] of Map.groupBy(places, (place) => place.resource)) {
    const kind = sightings.kinds.get(resource);
    if (!isService(resource)) continue;
    const timelinesFor = (role: Role) => new Map(own.map((place) => [place.node, timelineOf(place, role)]));
    const [running, promoted] = [timelinesFor('running'), timelinesFor('promoted')];
    const isPromotable = [...promoted.values()].flat().some(({ state }) => state === 'up');
    for (const [role, timelines] of [
      ['running', running],
      ['promoted', promoted],
    ] as const)
      for (const [node, changes] of timelines)
        if (changes.at(-1)?.state === 'up')
          found.places.push({ resource, role, node, sources: changes.at(-1)?.sources ?? [] });
    const seen = own.filter(
      ({ node, runs, beliefs }) => beliefs.length > 0 || !hasRestartedBy(node, runs[0]?.time ?? 0, facts),
    );
    // Logs say nothing of the instances of a clone that just keep running, and may not even name their nodes.
    if (!isPromotable && !kind && cloned.has(resource) && seen.length < Math.max(2, facts.nodes.length)) continue;
    const role = isPromotable ? 'promoted' : 'running';
    const timelines = isPromotable ? promoted : running;
    const departure = departureBefore(timelines, departures);
    if (departure) timelines.set(departure.node, [...unknownTimeline(departure), ...departure.after]);
    // An instance that just stays promoted logs nothing, so without a CIB its role is unknown.
    for (const [node, reunion] of isPromotable && !kind ? reunions : [])
      if (!running.has(node)) timelines.set(node, [...(timelines.get(node) ?? []), reunion]);
    found.outages.push(
      ...outagesIn(timelines, evidence.end, (...span) => watch(resource, ...span)).map((each) =>
        withKilledUnit(widened({ resource, role, ...each }, evidence), evidence),
      ),
    );
    const ends = [...timelines.values()]
      .filter((changes) => changes.some(({ state, cause }) => state !== 'down' || cause === 'failure'))
      .flatMap((changes) => changes.slice(-1));
    if (ends.length > 0 && ends.every(({ state }) => state !== 'up'))
      found.missing.push({ resource, role, sources: ends.flatMap(({ sources }) => sources.slice(0, 1)) });
  }
  found.outages.sort(byTime);
  return found;
}

/** A failure leads to the stop of its resource within this time. */
const REACTION_MS = 3_000;

/** An outage may have begun with a failure or a loss that was filtered out, or that lies before the excerpt. */
function widened(outage: Outage, { facts, sightings, events, absences }: OutageEvidence): Outage {
  const { cause, from, before, time } = outage;
  const isTokenTimed = cause === 'node' && absences.some((each) => each.from === from.earliest);
  if (cause === 'failure' || sightings.times.length > 0) return outage;
  const isExplained = between(events, time - REACTION_MS, time).some(
    (event) =>
      event.kind === 'configuration' ||
      event.kind === 'node' ||
      (event.kind === 'failure' && event.resource !== outage.resource),
  );
  const deciders = between(facts.of('transition'), time - TAKEOVER_MS, time + TAKEOVER_MS).map(
    ({ witness }) => witness,
  );
  const isWatched = [before ?? '', ...(cause === 'node' ? facts.nodes : deciders)].some(
    (node) =>
      facts.isWhole(node) &&
      (isExplained || cause === 'node' || (facts.coverage.get(node)?.from ?? NEVER) < time - REACTION_MS),
  );
  // A recovery answers a failure, which the files must lack if the outage begins with the stop or the fencing.
  const lacksFailure = between(
    facts.of('action'),
    time - REACTION_MS,
    cause === 'node' ? time + REACTION_MS : time,
  ).some(({ verb, instance }) => verb === 'Recover' && instance.replace(/:\d+$/, '') === outage.resource);
  // A recovery may wait long for a fencing, and only the DC's log tells it from an orderly stop.
  const mayBeRecovery =
    cause === 'operation' &&
    between(facts.of('fence-result'), time - REACTION_MS, time).length > 0 &&
    between(facts.of('action'), time - TAKEOVER_MS, time).length === 0;
  if ((isWatched || isTokenTimed) && !lacksFailure && !mayBeRecovery) return outage;
  const earliest = Number.NEGATIVE_INFINITY;
  return { ...outage, from: { ...from, earliest }, to: outage.minMs > 0 ? outage.to : { ...outage.to, earliest } };
}

/** An excerpt may show that a node was gone only by what followed. */
function impliedAbsences({ events, facts, absences, sightings }: OutageEvidence): Absence[] {
  if (sightings.times.length > 0) return [];
  const signs = [
    ...ofKind(events, 'fencing').filter(
      ({ cause, outcome }) => outcome !== 'no-quorum' && ['left-cluster', 'active-there', 'logged'].includes(cause),
    ),
    ...facts.of('stranded').map(({ node, time, source }) => ({ node, time, sources: [source] })),
  ].sort(byTime);
  const losses = ofKind(events, 'node').filter(({ change }) => change === 'lost');
  const implied: Absence[] = [];
  for (const { node, time, sources } of signs) {
    const isKnown = (each: Absence) => each.node === node && each.noticed <= time + REACTION_MS && each.to >= time;
    if (
      between(losses, time - TAKEOVER_MS, time).some((each) => each.node === node) ||
      absences.some(isKnown) ||
      implied.some(isKnown)
    )
      continue;
    const back = facts.of('peer').find((each) => each.time > time && each.node === node && each.isMember);
    implied.push({ node, from: null, noticed: time, to: back?.time ?? NEVER, sources });
  }
  return implied;
}

/** How long after a node has gone a start may be its consequence. */
const TAKEOVER_MS = 120_000;

/**
 * A quiet cluster logs nothing, so the files may first mention a resource when it starts after a node has gone. Returns that
 * departure, with what holds for the node from the start on.
 */
function departureBefore(
  timelines: ReadonlyMap<string, readonly Change[]>,
  departures: readonly Omit<Reset, 'since'>[],
) {
  const [started] = [...timelines.values()]
    .flatMap((changes) => changes.find(({ state }) => state === 'up') ?? [])
    .sort((a, b) => (a.time === b.time ? 0 : a.time - b.time));
  const [departure] = started ? between(departures, started.time - TAKEOVER_MS, started.time) : [];
  if (!started || !departure || (timelines.get(departure.node)?.[0]?.state ?? 'down') !== 'down') return null;
  const later = (timelines.get(departure.node) ?? []).filter(({ time }) => time >= started.time);
  return { ...departure, after: [{ ...started, state: 'down' as const }, ...later] };
}

/** By node, when it first met another without having been fenced or booted. Either side of a split may have a promoted instance. */
function reunionsOf(facts: LogFacts, resets: ReadonlyMap<string, readonly Reset[]>): Map<string, Change> {
  const reunions = new Map<string, Change>();
  for (const fact of facts.of('peer', 'ring')) {
    const { witness, time, source } = fact;
    const joined = fact.kind === 'ring' ? fact.joined.map((id) => facts.nameOf(id)) : fact.isMember ? [fact.node] : [];
    const sides = [...joined.filter((node) => facts.nodes.includes(node)), witness];
    if (
      joined.every((node) => node === witness) ||
      sides.some((side) => resets.get(side)?.some((reset) => reset.time <= time))
    )
      continue;
    for (const side of sides)
      if (!reunions.has(side))
        reunions.set(side, { time, noticed: time, state: 'maybe', cause: 'sighting', sources: [source] });
  }
  return reunions;
}

function resetsOf({ events, facts }: OutageEvidence): Reset[] {
  const fenced = ofKind(events, 'fencing').filter(({ outcome }) => outcome === 'done' || outcome === 'confirmed');
  return [
    ...fenced.map(({ node, time, doneAt, cleanAt, sources }) => ({
      node,
      since: time,
      time: (doneAt ?? cleanAt ?? time) + (typeof sources[0] === 'object' ? sources[0].blur : 999),
      sources: sources.slice(0, 1),
    })),
    ...facts.of('boot').map(({ witness, time, previous, source }) => ({
      node: witness,
      since: previous ?? Number.NEGATIVE_INFINITY,
      time: time + source.blur,
      sources: [source],
    })),
  ];
}

type Span = Omit<Outage, 'resource' | 'role'>;

function outagesIn(
  timelines: ReadonlyMap<string, readonly Change[]>,
  end: number,
  watch: (from: number, to: number, isOpen: boolean) => Watch,
): Span[] {
  const changes = [...timelines].flatMap(([node, own]) => own.map((change) => ({ ...change, node })));
  const states = new Map<string, State>();
  const spans: Span[] = [];
  let open: Gap | null = null;
  let downSince: number | null = null;
  const close = (time: number, last: (typeof changes)[number] | null) => {
    const span = open && spanOf(open, time, last);
    if (span) spans.push(span);
    open = null;
  };
  const endDown = (time: number, isEnd: boolean) => {
    const from = Math.max(
      downSince ?? NEVER,
      open?.all.find(
        ({ cause }) => open?.first.time !== Number.NEGATIVE_INFINITY || cause === 'failure' || cause === 'node',
      )?.time ?? NEVER,
    );
    if (open && from < time) {
      const { until, cutOffAt } = watch(from, time, isEnd);
      // A start ends the time that the decision for it began.
      if (until > from) open.down.push({ earliest: from, latest: isEnd ? until : Math.min(time, cutOffAt) });
      open.isCutOff ||= cutOffAt < NEVER;
      open.isOngoing = isEnd && until > from && cutOffAt === NEVER;
    }
    downSince = null;
  };
  for (const [time, together] of Map.groupBy(
    changes.sort((a, b) => (a.time === b.time ? 0 : a.time - b.time)),
    (change) => change.time,
  )) {
    for (const { node, state } of together) states.set(node, state);
    const all = [...states.values()];
    const isDown = all.every((state) => state === 'down');
    if (!isDown) endDown(time, false);
    if (all.includes('up')) close(time, together.findLast(({ state }) => state === 'up') ?? null);
    else {
      open ??= { first: together[0] as (typeof changes)[number], all: [], down: [], isCutOff: false, isOngoing: false };
      open.all.push(...together);
      if (isDown) downSince ??= time;
    }
  }
  endDown(Math.max(end, (downSince ?? end) + 1), true);
  close(NEVER, null);
  return spans;
}

type Placed = Change & { readonly node: string };

/** A time in which a resource is not known to be up. */
interface Gap {
  readonly first: Placed;
  readonly all: Placed[];
  /** The parts in which it was certainly down. */
  readonly down: Bounds[];
  /** The files lack the other side of a split. */
  isCutOff: boolean;
  isOngoing: boolean;
}

/** Null for the time before an ordinary first start, and for a mere gap in the evidence. */
function spanOf({ first, all, down, isCutOff, isOngoing }: Gap, to: number, last: Placed | null): Span | null {
  const isFromStart = first.time === Number.NEGATIVE_INFINITY;
  const trouble = all.find(({ cause }) => cause !== 'operation' && cause !== 'sighting');
  const opening = isFromStart ? trouble : first;
  const isOrderly = first.cause === 'operation' && to - first.time < 600_000;
  if (!opening || (down.length === 0 && !trouble && !isOrderly && !isCutOff)) return null;
  const time = [opening.noticed, down[0]?.earliest, ...all.map((each) => each.time), to].find(Number.isFinite);
  if (time === undefined) return null;
  const ends = all.filter(({ state, node }) => state === 'down' && node === opening.node).slice(0, 1);
  return {
    from: { earliest: first.time, latest: down[0]?.earliest ?? to },
    to: { earliest: down.at(-1)?.latest ?? first.time, latest: to },
    minMs: down.reduce((sum, { earliest, latest }) => sum + latest - earliest, 0),
    isOngoing,
    time,
    ...(opening.goneBy !== undefined && { goneBy: opening.goneBy }),
    cause: opening.cause,
    before: isFromStart ? null : first.node,
    after: last?.node ?? null,
    sources: [...new Set([opening, ...ends, ...(last ? [last] : [])].flatMap(({ sources }) => sources.slice(0, 2)))],
  };
}

import { resourceOf } from '../../analysis/judge/kills';
import { primitiveId } from '../../analysis/judge/roles';
import { matchesKind } from '../../kernel/history-kinds';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import { machineNamed } from '../fence-view';
import { type Fencing, strugglesOfFenced } from '../fencings';
import type { Harm } from './account-view';
import { fencingSpans } from './fencing-spans';
import { FOLLOWS_MS } from './incidents';
import type { Sighting, Sightings } from './sightings';
import { endsGathering } from './signs';
import { endOf, type Span } from './span';

/** Two masters of one address settle it within this time, as they do at every handover. */
const HANDOVER_MS = 100;

/** The spans that one entry begins. `until` finds the time of a later entry. */
function spansFrom(entry: HistoryEntry, until: (isEnd: (later: HistoryEntry) => boolean) => Millis | null): Span[] {
  const { id, time, machine } = entry;
  switch (entry.kind) {
    case 'token.lost': {
      const isOver = (later: HistoryEntry) => later.machine === machine && endsGathering(later);
      return [
        { name: 'token', from: time - entry.facts.token, to: time, seenAt: time, entry },
        { name: 'membership', from: time, to: until(isOver), entry },
      ];
    }
    case 'ticket.expired': {
      const to = until(({ kind, facts }) => kind === 'ticket.granted' && facts.ticket === entry.facts.ticket);
      return [{ name: 'ticket', from: time, to, entry }];
    }
    case 'danger.active-twice':
    case 'danger.mounted-twice':
    case 'danger.ticket-twice': {
      const to = until(({ kind, facts }) => kind === 'danger.over' && facts.since === id);
      const kind = entry.kind.replace('danger.', '') as Harm['kind'];
      return [{ name: 'danger', from: time, to, entry, harm: { kind, subject: entry.facts.what, from: time, to } }];
    }
    default:
      return [];
  }
}

/** The failures of services, and their starts from the scheduler's decision on. A fence device serves no client. */
function serviceSpans({ observation: { world, services }, conditions }: Sightings): Span[] {
  const owners = new Map(
    services.flatMap(({ service }) => service.primitives.map(({ id }) => [id, service.id] as const)),
  );
  const unstarted = conditions.filter(({ kind }) => kind === 'unstarted');
  // The start of one member recovers nothing if its service doesn't come up.
  const isInVain = (resource: string, time: Millis) =>
    unstarted.some(
      (each) => each.subject === owners.get(resource) && each.from < time && endOf(each) > time + FOLLOWS_MS,
    );

  const struggles = strugglesOfFenced(world.history, (node) => machineNamed(world, node));
  const planned = new Map<string, Millis>();
  const spans: Span[] = [];
  for (const entry of world.history) {
    const { kind, time, facts } = entry;
    if (kind === 'pacemaker.transition')
      for (const change of facts.changes ?? []) planned.set(primitiveId(change.split(' ')[1] ?? ''), time);
    if (facts.resource === undefined || !owners.has(resourceOf(entry)) || struggles.has(entry)) continue;

    if (kind === 'resource.failed') spans.push({ name: 'failure', from: time, to: time, entry });
    const isStart = matchesKind(kind, ['resource.migrated', 'resource.promoted', 'resource.started']);
    if (isStart && !isInVain(resourceOf(entry), time))
      spans.push({ name: 'recovery', from: planned.get(resourceOf(entry)) ?? time, to: time, isRoutine: true });
  }
  return spans;
}

function spansOfSighting({ kind, subject, count, isPlanned, isUnresolved, from, to }: Sighting): Span[] {
  switch (kind) {
    case 'served':
    case 'unstarted':
    case 'cached':
      return [];
    case 'outage':
      return [{ name: 'down', from, to, service: subject, isRoutine: isPlanned, isUnresolved }];
    case 'turned-away':
      return [{ name: 'down', from, to }];
    case 'quorum':
      return [{ name: 'quorum', from, to, isRoutine: true }];
    case 'lost-writes':
      return [{ name: 'danger', from, to: from, harm: { kind, subject, count, from, to } }];
    default:
      if (to !== null && to - from < HANDOVER_MS) return [];
      return [{ name: 'danger', from, to, harm: { kind, subject, from, to } }];
  }
}

/** Everything that was waited for or went wrong in a run, in the order in which it became known. */
export function spansOf(sightings: Sightings, fencings: readonly Fencing[]): Span[] {
  const { world } = sightings.observation;
  const { history } = world;
  const recorded = history.flatMap((entry, at) =>
    spansFrom(entry, (isEnd) => history.slice(at + 1).find(isEnd)?.time ?? null),
  );

  return [
    ...recorded,
    ...fencingSpans(world, fencings),
    ...serviceSpans(sightings),
    ...sightings.conditions.flatMap(spansOfSighting),
  ].sort((a, b) => (a.seenAt ?? a.from) - (b.seenAt ?? b.from));
}

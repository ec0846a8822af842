/** What the judge has seen of a run. It is kept beside the worlds, so it changes neither a run nor its replay. */

import { violationsOf } from '../../analysis/health/violations';
import type { Observation } from '../../analysis/judge/observe';
import { isRedefined } from '../../analysis/judge/redefinition';
import { directoriesOf, type Service } from '../../analysis/judge/services';
import { VRRP } from '../../analysis/judge/virtual-routers';
import { watch } from '../../analysis/judge/watch';
import { changedMachines } from '../../kernel/changed-machines';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Stretch } from './account-view';
import { withoutFirstStarts } from './first-starts';

interface Condition {
  /** `unstarted`: a service is down, and hasn't been seen to work with its present members. */
  readonly kind:
    | 'served'
    | 'unstarted'
    | 'outage'
    | 'turned-away'
    | 'cached'
    | 'quorum'
    | 'lost-writes'
    | 'diverged'
    | 'active-twice';
  readonly subject: string;
  readonly count?: number;
  /** An outage began while the cluster itself was stopping or moving resources, or as the service was reconfigured. */
  readonly isPlanned?: boolean;
  /** An outage ended without a recovery, as when its service was removed. */
  readonly isUnresolved?: boolean;
}

export type Sighting = Condition & Stretch;

export interface Sightings {
  readonly observation: Observation;
  /** Oldest first. The list keeps its identity until a condition begins or ends. */
  readonly conditions: readonly Sighting[];
  /** When a machine's packet filter changed, which leaves no history. */
  readonly filterChanges: readonly Millis[];
}

const KEPT_MAX = 400;

/** Clients don't miss a clone such as DRBD or ping, but only the service that needs it. */
function isSupporting(service: Service, addresses: Observation['addresses']): boolean {
  if (service.kind === 'single' || addresses.length === 0 || directoriesOf(service).length > 0) return false;
  return !addresses.some(
    ({ owner, answers }) => owner === service.id || answers.some((each) => each.service === service.id),
  );
}

/** The machine that has lost its disk, but still answers an address from its cache. */
export function cacheServerOf({ problem, answers }: Observation['addresses'][number]): string | undefined {
  if (problem?.kind !== 'storage' || problem.awaitsLocks) return undefined;
  return answers.every((answer) => !answer.problem && answer.seen) ? problem.machine : undefined;
}

function* conditionsOf(
  { world, services, addresses, clusters }: Observation,
  before?: Observation,
): Iterable<Condition> {
  const running = Object.values(world.machines).filter(({ power }) => power === 'running' || power === 'stopping');
  const isBusy = running.some(({ pacemaker }) => pacemaker?.controller.transition);
  for (const { service, isUp, isUnverified, downSince, lostFiles, problem } of services) {
    if (service.isDisabled || isSupporting(service, addresses)) continue;
    if (isUp && !isUnverified) yield { kind: 'served', subject: service.id };
    if (!isUp && downSince === null) yield { kind: 'unstarted', subject: service.id };
    if (downSince !== null) {
      const earlier = before?.services.find((each) => each.service.id === service.id)?.service;
      // A service that has just been enabled was down before.
      const isPlanned = isBusy || downSince < world.now || isRedefined(earlier, service);
      // Unfencing one node can reserve a disk against the others, and nobody planned that.
      const isRefused = problem?.kind === 'storage' && problem.isRefused;
      yield { kind: 'outage', subject: service.id, isPlanned: isPlanned && !isRefused };
    }
    if (lostFiles > 0) yield { kind: 'lost-writes', subject: service.id, count: lostFiles };
  }

  // A shop may still answer a client that only reads, while it takes no order.
  if (world.shop && world.shop.waitingSince !== null) yield { kind: 'turned-away', subject: '' };

  const failing = addresses.filter(({ problem }) => problem);
  if (failing.length > 0 && failing.every(cacheServerOf)) yield { kind: 'cached', subject: '' };

  const members = running.flatMap(({ corosync }) => corosync ?? []);
  if (members.length > 0 && !members.some(({ quorum }) => quorum.quorate)) yield { kind: 'quorum', subject: '' };

  for (const { kind, what } of violationsOf(world)) if (kind === 'diverged') yield { kind, subject: what };

  // The history has the resources that run twice, but not keepalived's addresses.
  if (!clusters.some(({ name }) => name === VRRP)) return;
  for (const { address, holders } of addresses)
    if (holders.length > 1) yield { kind: 'active-twice', subject: address };
}

function closed(sighting: Sighting, { world, services }: Observation): Sighting {
  const outage = services.find(({ service }) => service.id === sighting.subject)?.outages.at(-1);
  const isUnresolved = sighting.kind === 'outage' && (outage?.to !== world.now || outage.isUnresolved);

  return { ...sighting, to: world.now, ...(isUnresolved && { isUnresolved }) };
}

function nextConditions(
  known: readonly Sighting[],
  observation: Observation,
  before?: Observation,
): readonly Sighting[] {
  const { now } = observation.world;
  const present = [...conditionsOf(observation, before)];
  const open = known.filter(({ to }) => to === null);
  const isIn = (list: readonly Condition[], { kind, subject, count }: Condition) =>
    list.some((each) => each.kind === kind && each.subject === subject && each.count === count);

  const ended = open.filter((each) => !isIn(present, each));
  const begun = present.filter((each) => !isIn(open, each));
  if (ended.length + begun.length === 0) return known;

  const kept = known.filter(({ to }, at) => to === null || at >= known.length - KEPT_MAX);
  return [
    ...kept.map((each) => (ended.includes(each) ? closed(each, observation) : each)),
    ...begun.map((each) => ({ ...each, from: now, to: null })),
  ];
}

const hasFilterChanged = (before: World, after: World): boolean =>
  changedMachines(before, after).some(
    ({ old, now }) => old?.network.firewall !== now.network.firewall || old.network.tables !== now.network.tables,
  );

function nextSightings(before: Sightings | undefined, world: World): Sightings {
  const observation = withoutFirstStarts(before?.observation, watch(world, before?.observation, { needsWrites: true }));
  const { conditions = [], filterChanges = [] } = before ?? {};
  const isChanged = before && hasFilterChanged(before.observation.world, world);
  return {
    observation,
    conditions: nextConditions(conditions, observation, before?.observation),
    filterChanges: isChanged ? [...filterChanges, world.now].slice(-KEPT_MAX) : filterChanges,
  };
}

const seen = new WeakMap<World, Sightings>();

/** `earlier` yields the worlds that led to `world`, newest first. */
export function sightingsOf(world: World, earlier: Iterable<World>): Sightings {
  const known = seen.get(world);
  if (known) return known;

  const unseen: World[] = [];
  let latest: Sightings | undefined;
  for (const each of earlier) {
    latest = seen.get(each);
    if (latest) break;
    unseen.push(each);
  }

  for (const each of [...unseen.reverse(), world]) {
    latest = nextSightings(latest, each);
    seen.set(each, latest);
  }
  return latest as Sightings;
}

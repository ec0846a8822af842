import { sitesOf } from '../../analysis/health/sites';
import type { Observation } from '../../analysis/judge/observe';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { machineNamed } from '../fence-view';
import { fencingsOf, isDown } from '../fencings';
import { type Account, type Outcome, type Phase, worstFirst } from './account-view';
import { failoversOf } from './failovers';
import { faultsOf, type Incident, incidentsOf } from './incidents';
import { isUnprotected, phasesOf } from './phases';
import { type Sightings, sightingsOf } from './sightings';
import { endOf, merged } from './span';
import { spansOf } from './spans';
import { TypedLines } from './typed-faults';

const ACCOUNTS_MAX = 20;

/** With fencing disabled, a takeover from a silent node was a guess, even if that node really was off. */
function wasGuess({ spans }: Incident, world: World): boolean {
  const has = (name: string) => spans.some((span) => span.name === name);
  if (!has('membership') || !has('recovery') || spans.some(({ fencing }) => fencing)) return false;
  return sitesOf(world).some(({ model }) => !model.options.stonithEnabled);
}

function outcomeOf({ harms, down, outages, to }: Omit<Account, 'outcome'>, incident: Incident, world: World): Outcome {
  const { spans } = incident;
  if (harms.length > 0) return 'harmed';
  if (down.length > 0) return 'down';
  if (isUnprotected(spans) || spans.some(({ name, to: end }) => name === 'unfenced' && end === null))
    return 'unprotected';
  if (wasGuess(incident, world)) return 'unprotected';
  if (to === null) return 'pending';
  if (!outages) return 'unknown';
  return outages.length > 0 ? 'recovered' : 'unaffected';
}

function departedBetween({ history }: World, from: Millis, until: Millis): string[] {
  const exits = history.filter(
    (entry) => entry.time >= from && entry.time < until && (isDown(entry) || entry.kind === 'corosync.ended'),
  );
  return [...new Set(exits.flatMap(({ machine }) => machine ?? []))];
}

function withCaching(phase: Phase, conditions: Sightings['conditions']): Phase {
  const isCached = conditions.some(
    (each) => each.kind === 'cached' && each.from <= phase.from && endOf(each) >= endOf(phase),
  );
  return phase.name === 'down' && isCached ? { ...phase, isCached } : phase;
}

/** `until` is the beginning of the next incident. */
function accountOf(
  incident: Incident,
  { conditions, observation }: Sightings,
  changes: readonly Millis[],
  until = Number.POSITIVE_INFINITY,
): Account {
  const { fault, from, spans } = incident;
  const end = Math.max(from, ...spans.map(endOf));
  const outages = spans.filter((span) => span.name === 'down' && span.to !== span.from);
  const wasWatched = conditions.some(
    (each) => (each.kind === 'served' || each.kind === 'outage') && each.from <= from && endOf(each) >= from,
  );
  const fencings = new Map(spans.flatMap(({ fencing }) => (fencing ? [[fencing.target, fencing]] : [])));
  const harms = new Map(spans.flatMap(({ harm }) => (harm ? [[`${harm.kind} ${harm.subject}`, harm]] : [])));
  const down = outages.flatMap(({ service, to }) => (to === null && service) || []);
  // Nobody knows how long clients waited for a service that wasn't seen to come back.
  const isLengthUnknown = outages.some(({ isUnresolved }) => isUnresolved) && down.length + harms.size === 0;

  const account = {
    fault,
    from,
    to: Number.isFinite(end) ? end : null,
    phases: phasesOf(incident, changes).map((phase) => withCaching(phase, conditions)),
    fencings: [...fencings.values()],
    misses: spans.flatMap(({ miss }) => miss ?? []),
    departed: departedBetween(observation.world, from, until),
    failovers: failoversOf(incident, Math.min(until, end + 1), observation),
    outages: !isLengthUnknown && (wasWatched || outages.length > 0) ? merged(outages) : null,
    down,
    harms: worstFirst([...harms.values()]),
    isSuperseded: changes.some((time) => time > end),
  };
  return { ...account, outcome: outcomeOf(account, incident, observation.world) };
}

function evidenceOf(sightings: Sightings) {
  const { world } = sightings.observation;
  const fencings = fencingsOf(world.history, (node) => machineNamed(world, node));
  const served = sightings.conditions.find(({ kind }) => kind === 'served');
  return {
    spans: spansOf(sightings, fencings),
    faults: faultsOf(world.history, fencings, served?.from ?? Number.POSITIVE_INFINITY),
  };
}

/** Most instants change nothing that an account depends on, and views are compared by identity. */
function cached<Rest extends unknown[], Result>(compute: (sightings: Sightings, ...rest: Rest) => Result) {
  const known = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly result: Result }>();
  return (sightings: Sightings, ...rest: Rest): Result => {
    const { history, machines } = sightings.observation.world;
    const fencers = Object.values(machines).map(({ pacemaker }) => pacemaker?.fencing);
    const inputs = [sightings.conditions, ...fencers, ...rest];
    const last = known.get(history);
    if (last?.inputs.every((input, at) => input === inputs[at])) return last.result;

    const result = compute(sightings, ...rest);
    known.set(history, { inputs, result });
    return result;
  };
}

const accountsIn = cached((sightings): readonly Account[] => {
  const { faults, spans } = evidenceOf(sightings);
  const typed = new TypedLines(sightings);
  const changes = [...typed.settings].map(({ time }) => time);

  return incidentsOf(sightings.observation.world.history, faults, spans, typed)
    .filter((incident, at, all) => incident.spans.length > 0 || at === all.length - 1)
    .slice(-ACCOUNTS_MAX)
    .map((incident, at, all) => accountOf(incident, sightings, changes, all[at + 1]?.from));
});

/** The addresses whose last outage the administrator asked for, as by a move, and in which nothing went wrong. */
export const plannedOutagesIn = cached((sightings, addresses: Observation['addresses']): string[] => {
  const latest = addresses.flatMap(({ address, outages }) =>
    outages.slice(-1).map((outage) => ({ address, ...outage })),
  );
  if (latest.length === 0) return [];

  const typed = new TypedLines(sightings);
  const accounts = accountsIn(sightings);
  return latest
    .filter(({ from, to }) => typed.askedFor(from) && !accounts.some((each) => each.from < to && endOf(each) >= from))
    .map(({ address }) => address);
});

const accountSince = cached((sightings, from: Millis): Account => {
  const { faults, spans } = evidenceOf(sightings);
  const incident = {
    fault: faults.find(({ time }) => time >= from) ?? null,
    from,
    spans: spans.filter((span) => endOf(span) > from).map((span) => ({ ...span, from: Math.max(from, span.from) })),
  };
  return accountOf(incident, sightings, []);
});

/**
 * The accounts of a run's latest faults, oldest first. `earlier` yields the worlds that led to `world`, newest first. A
 * copy that was made to try a fault has one account, of everything `since` then.
 */
export function accountsOf(world: World, earlier: Iterable<World>, since?: Millis): readonly Account[] {
  const sightings = sightingsOf(world, earlier);
  return since === undefined ? accountsIn(sightings) : [accountSince(sightings, since)];
}

/** The account of a recorded run, as its replay shows it at the end. */
export function accountOfRun(moments: readonly [World, ...World[]]): Account {
  const [last, ...earlier] = moments.toReversed();
  return accountSince(sightingsOf(last as World, earlier), moments[0].now);
}

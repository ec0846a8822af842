/** Reads the symptoms off a finished fork. */

import { entryOf } from '../../kernel/records';
import type { HistoryEntry, HistoryKind } from '../../world/history';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { clustersOf } from '../facts/clusters';
import { modelOf } from '../facts/model';
import { isReplicatedDatabase } from '../facts/primitives';
import { resourceOf } from '../judge/kills';
import { endpointText } from '../judge/messages';
import { failedOn, promotedOn, runsOn } from '../judge/roles';
import type { Service } from '../judge/services';
import type { Wait } from '../recovery/waits';
import type { Baseline } from './baseline';
import { fencedMachines, fencingSymptoms, healthyFenced } from './fencing';
import type { StressSymptom } from './finding';
import type { Fork } from './fork';
import { lostOffers } from './lost-offers';
import type { Observer } from './observer';
import type { StressFault } from './scenarios';
import { machinesOf } from './topology';

export interface Run {
  /** The world at the end. */
  readonly world: World;
  readonly observer: Observer;
  readonly faults: readonly StressFault[];
  /** What the cluster was still waiting for then. */
  readonly pending?: Wait;
}

const DOUBLES: readonly HistoryKind[] = ['danger.active-twice', 'danger.mounted-twice', 'danger.ticket-twice'];
const activeTwice = (what: string, machines: readonly string[]) => ({ kind: 'active-twice' as const, what, machines });
/** In these the cluster stops resources in good order, so nothing excuses a stop that fails. */
const ORDERLY = ['move', 'slow-start', 'reboot', 'standby'];

/** What is wrong with the cluster as it stands. */
export function baselineSymptoms(observer: Observer): StressSymptom[] {
  const { world, topology } = observer.baseline;
  const unwell = topology.services.filter((service) => !observer.isWell(service));
  const out = unwell.map((service) => symptomOf(observer, service, 'not-running'));
  // A clone is never moved, so a node on which it has failed shows only here.
  const clones = topology.services.filter((service) => service.kind === 'clone' && !unwell.includes(service));
  const failures = machinesOf(topology, world).flatMap((node) => clones.flatMap((it) => cannotStart(node, it) ?? []));
  const doubles = (world.watch?.standing ?? [])
    .filter(({ kind }) => DOUBLES.includes(`danger.${kind}`))
    .map(({ what, machines }) => activeTwice(what, machines));
  const refused = topology.services.flatMap((service) => refusals(observer, service));
  return [
    ...out,
    ...refused,
    ...forbiddenPages(observer.baseline),
    ...failures,
    ...doubles,
    ...doubleMasters(observer, []),
  ];
}

/** The addresses that several routers claim. A router that is cut off from the clients may keep its address. */
export function doubleMasters(
  { baseline, latest, isolated }: Observer,
  faults: readonly StressFault[],
): StressSymptom[] {
  if (!baseline.topology.isVrrp) return [];

  const unplugged = faults.flatMap((fault) => (fault.kind === 'uplink' ? fault.machine : []));
  return latest.addresses.flatMap(({ address, holders }) => {
    const masters = holders.filter((machine) => !isolated.has(machine) && !unplugged.includes(machine));
    return masters.length > 1 ? activeTwice(address, masters) : [];
  });
}

/** The judge trusts an error page that was always there. But a site that refuses its own pages serves nobody. */
function forbiddenPages({ observation }: Baseline): StressSymptom[] {
  const answers = observation.addresses.flatMap((each) => each.answers);
  return answers.flatMap(({ service, machine, address, port, expected }) => {
    if (!machine || !expected?.forbidden) return [];
    const url = `http://${endpointText(address, port)}${expected.forbidden}`;
    return { kind: 'wrong-answer', service, machine, problem: { kind: 'http-error', url, status: 403, machine } };
  });
}

export function symptomsOf(fork: Fork, faults: readonly StressFault[]): StressSymptom[] {
  const { world, observer } = fork;
  const [fault] = faults;
  const stops = observer.entries.flatMap((entry): StressSymptom[] =>
    entry.kind === 'resource.failed' && entry.facts.operation === 'stop' && ORDERLY.includes(fault?.kind ?? '')
      ? [{ kind: 'cannot-stop', resource: resourceOf(entry), machine: entry.machine ?? '' }]
      : [],
  );
  const fencing = fencingSymptoms(world, observer, faults);
  const explained = [...stops, ...fencing, ...fork.symptoms].flatMap((symptom) =>
    ['cannot-stop', 'wrong-machine-fenced', 'not-rejoined'].includes(symptom.kind) && 'machine' in symptom
      ? symptom.machine
      : [],
  );
  const fenced = healthyFenced(observer, faults)
    .filter((machine) => !explained.includes(machine))
    .map((machine): StressSymptom => ({ kind: 'healthy-node-fenced', machine }));
  // A reboot has several steps, and is judged after each.
  const out = fault?.kind === 'reboot' ? [] : availability(fork, faults.find(({ kind }) => kind === 'move') ?? fault);
  const outages = [...fork.symptoms, ...out, ...lateRecoveries(fork), ...disturbances(fork, faults)];
  const all = [
    ...promotedTwice(fork),
    ...stops,
    ...failedMigrations(fork, fault),
    ...outages,
    ...fencing,
    ...fenced,
    ...safety(fork, faults),
  ];
  return [...new Map(all.map((symptom) => [JSON.stringify(symptom), symptom])).values()];
}

/** The guest comes back on the other node, which would hide that a planned move has rebooted it. */
function failedMigrations({ observer }: Fork, fault: StressFault | undefined): StressSymptom[] {
  if (!ORDERLY.includes(fault?.kind ?? '')) return [];
  return observer.entries
    .filter(({ kind, facts }) => kind === 'resource.failed' && facts.operation.startsWith('migrate_'))
    .filter((entry) => observer.latest.guests.some(({ resource }) => resource === resourceOf(entry)))
    .map((entry) => ({ kind: 'cannot-migrate', resource: resourceOf(entry), machine: entry.machine ?? '' }));
}

/** The services that don't work at the end. */
export function availability({ world, observer, expected }: Fork, fault: StressFault | undefined): StressSymptom[] {
  const isTarget = fault?.kind === 'move' || fault?.kind === 'slow-start' || fault?.kind === 'reboot';
  const target = isTarget ? world.machines[fault.machine] : undefined;
  const moved = fault?.kind === 'move' || fault?.kind === 'slow-start' ? fault.service : undefined;
  return expected.flatMap((service): StressSymptom[] => {
    // By a later time, a scheduled job may rightly have changed the pages.
    if (observer.isWell(service)) return fault?.kind === 'rule-time' ? [] : lostOffers(observer, service);
    const failure = target && cannotStart(target, service);
    if (failure) return [failure];
    // Constraints may rightly stop a service that can't follow another one to its node.
    const isDisplaced = moved !== undefined && moved !== service.id && observer.stateOf(service).holders.length === 0;
    return isDisplaced ? [] : [symptomOf(observer, service, 'not-recovered')];
  });
}

function lateRecoveries({ observer }: Fork): StressSymptom[] {
  return [...observer.lateRecoveries.values()]
    .filter(({ service }) => observer.isWell(service))
    .map(({ service, ms }) => ({ kind: 'not-recovered', service: service.id, outageMs: ms }));
}

/** A node that ran no service was fenced, and its return made the cluster stop one. */
function disturbances({ baseline, observer, expected }: Fork, faults: readonly StressFault[]): StressSymptom[] {
  const [fault, second] = faults;
  if (fault?.kind !== 'freeze' || second || !isBystander(baseline, fault.machine)) return [];
  const boot = observer.entries.find(({ kind, machine }) => kind === 'power.booted' && machine === fault.machine);
  return expected
    .filter((service) => boot && observer.stateOf(service).outages.some(({ from }) => from > boot.time))
    .map(({ id }) => ({ kind: 'disturbed', service: id, machine: fault.machine }));
}

/** Whether a node runs nothing but instances of clones, none of them promoted. */
export const isBystander = ({ observation }: Baseline, machine: string): boolean =>
  !observation.services.some(({ service, holders }) => service.kind !== 'clone' && holders.includes(machine));

function cannotStart(machine: Machine, service: Service): StressSymptom | undefined {
  const failed = runsOn(machine, service) ? undefined : failedOn(machine, service);
  return failed && { kind: 'cannot-start', resource: failed.id, machine: machine.name };
}

function symptomOf(observer: Observer, service: Service, kind: 'not-running' | 'not-recovered'): StressSymptom {
  const { id } = service;
  const { problem, holders, missing } = observer.stateOf(service);
  const [machine] = holders;
  if (problem === null) return { kind, service: id, resource: missing ?? undefined };
  if (machine === undefined || problem.kind === 'not-running' || problem.kind === 'storage' || problem.kind === 'guest')
    return { kind, service: id };
  return problem.kind === 'no-answer'
    ? { kind: 'unreachable', service: id, machine, address: problem.address, port: problem.port }
    : { kind: 'wrong-answer', service: id, machine: problem.machine, problem };
}

/** What is wrong with a service that should work on a machine, and doesn't. */
export const failureOn = ({ world, observer }: Fork, service: Service, machine: string): StressSymptom =>
  cannotStart(entryOf(world.machines, machine) as Machine, service) ?? symptomOf(observer, service, 'not-recovered');

/** What the clients hold against a service. `mayInterrupt`: only errors that last count. */
export function clientSymptoms(
  { observer, workload }: Fork,
  service: Service,
  mayInterrupt: boolean,
  since?: number,
): StressSymptom[] {
  const seen = workload?.symptomsOf(service.id, { isUp: observer.isWell(service), mayInterrupt, since }) ?? [];
  const lost = observer.lostFiles.get(service.id) ?? 0;
  if (lost === 0) return seen;
  // Files from before the test count too, as on a disk that the test can't write to.
  const own = seen.find(({ kind }) => kind === 'lost-writes');
  return [own ?? { kind: 'lost-writes', service: service.id, lost, written: lost }];
}

/** A service runs as configured, but its server is disabled, so that clients are refused. */
export function refusals(observer: Observer, service: Service): StressSymptom[] {
  if (!observer.isWell(service)) return [];
  const isEnabled = (id: string) => observer.baseline.topology.services.some((each) => each.id === id);
  return observer.latest.addresses.flatMap(({ owner, address, holders: [machine = ''], answers }) =>
    answers
      .filter((answer) => owner === service.id && answer.problem && !isEnabled(answer.service))
      .map(({ port }) => ({ kind: 'unreachable' as const, service: owner, machine, address, port })),
  );
}

function safety(fork: Fork, faults: readonly StressFault[]): StressSymptom[] {
  const { observer, expected } = fork;
  const doubles = observer.entries
    .filter((entry) => DOUBLES.includes(entry.kind) && !isHarmless(entry, observer, faults))
    .map(({ facts }) => activeTwice(String(facts.what), facts.machines as string[]));
  // No order of resources spares the clients an error if the export itself is taken away.
  const isKill = faults.some(({ kind }) => kind === 'kill');
  return [
    ...doubles,
    ...doubleMasters(observer, faults),
    ...expected.flatMap((service) => clientSymptoms(fork, service, isKill, fork.baseline.world.now)),
  ];
}

/** Neither a stand-in nor a database reports that its data has diverged, so only the roles show a second primary. */
function promotedTwice({ world, observer, baseline, expected }: Fork): StressSymptom[] {
  const cib = clustersOf(baseline.world)[0]?.cib;
  if (!cib || !(world.rehearsal || baseline.topology.primitives.some(isReplicatedDatabase))) return [];
  const harmless = baseline.topology.fencesByDisk ? fencedMachines(observer) : [];
  return expected.flatMap((service) => {
    const clone = modelOf(cib).all.find(({ id }) => id === service.id);
    return service.primitives.flatMap(({ id }) => {
      const machines = promotedOn(world, id).filter((name) => !harmless.includes(name));
      return clone?.kind === 'clone' && machines.length > Math.max(1, clone.promotedMax)
        ? { ...activeTwice(id, machines), isPromoted: true as const }
        : [];
    });
  });
}

/** Fencing by disk leaves a node running. What it still has active can do no harm, unless that is an address. */
function isHarmless({ id, kind, facts }: HistoryEntry, observer: Observer, faults: readonly StressFault[]): boolean {
  const { fencesByDisk, primitives } = observer.baseline.topology;
  const isAddress = primitives.some((each) => each.id === facts.what && each.address);
  if (kind !== 'danger.active-twice' || !fencesByDisk) return false;
  const unplugged = faults.flatMap((fault) => (fault.kind === 'uplink' ? fault.machine : []));
  const harmless = isAddress ? [...observer.isolated, ...unplugged] : fencedMachines(observer, id);
  return (facts.machines as string[]).filter((machine) => !harmless.includes(machine)).length < 2;
}

/** Reads the symptoms off a finished fork. */
import type { HistoryEntry } from '../../world/history';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { fencedMachines, fencingSymptoms, quorateNodes } from './fencing';
import type { SinglePoint, Symptom } from './finding';
import { type Observer, resourceOf } from './observer';
import type { StressFault } from './scenarios';
import { failedOn, runsOn, type Service } from './services';
import { storageServers } from './topology';
import { missingOn } from './writes';

export interface Run {
  /** The world at the end. */
  readonly world: World;
  readonly observer: Observer;
  readonly faults: readonly StressFault[];
  /** The services that worked before the fault and are expected to work after it. */
  readonly expected: readonly Service[];
  /** Confirmed writes by service. */
  readonly written: ReadonlyMap<string, readonly string[]>;
}

const DOUBLES = ['danger.active-twice', 'danger.mounted-twice', 'danger.ticket-twice'];

/** What is wrong with the cluster as it stands. */
export function judgeBaseline(observer: Observer): Symptom[] {
  const { world, topology } = observer.baseline;
  const out = observer.down.map(
    (service) => unreachable(world, observer, service) ?? { kind: 'not-running' as const, service: service.id },
  );
  // A clone is never moved, so a node on which it has failed shows only here.
  const clones = topology.services.filter((service) => service.kind === 'clone' && !observer.down.includes(service));
  const failures = topology.nodes.flatMap(({ machine }) =>
    clones.flatMap((clone) => cannotStart(world.machines[machine] as Machine, clone) ?? []),
  );
  const doubles = (world.watch?.standing ?? [])
    .filter(({ kind }) => DOUBLES.includes(`danger.${kind}`))
    .map(({ what, machines }) => ({ kind: 'active-twice' as const, what, machines }));
  return [...out, ...failures, ...doubles];
}

export function judge(run: Run): { symptoms: Symptom[]; singlePoints: SinglePoint[] } {
  const { world, observer, faults } = run;
  const all = [...availability(run), ...fencingSymptoms(world, observer, faults), ...safety(run)];
  const symptoms = [...new Map(all.map((symptom) => [JSON.stringify(symptom), symptom])).values()];
  const singlePoints = lostSinglePoints(run);
  const excused = singlePoints.length > 0 ? symptoms.filter((symptom) => needsStorage(symptom, run)) : [];
  return {
    symptoms: symptoms.filter((symptom) => !excused.includes(symptom)),
    singlePoints: excused.length > 0 ? singlePoints : [],
  };
}

/** Whether the service of a move stayed away from the node without having failed there: its constraints forbid it. */
export function isForbiddenMove({ world, observer, faults: [fault], expected: [service] }: Run): boolean {
  if (fault?.kind !== 'move' || !service) return false;
  const machine = world.machines[fault.machine] as Machine;
  const hasFailed = observer.entries.some(({ kind }) => kind === 'resource.failed');
  return !hasFailed && !runsOn(machine, service) && !failedOn(machine, service);
}

function availability({ world, observer, faults: [fault], expected }: Run): Symptom[] {
  const stops = observer.entries.flatMap((entry): Symptom[] =>
    entry.kind === 'resource.failed' && entry.facts.operation === 'stop' && fault?.kind === 'move'
      ? [{ kind: 'cannot-stop', resource: resourceOf(entry), machine: entry.machine ?? '' }]
      : [],
  );
  const out = expected
    .filter((service) => observer.down.includes(service))
    .map(
      (service): Symptom =>
        (fault?.kind === 'move' ? cannotStart(world.machines[fault.machine] as Machine, service) : undefined) ??
        unreachable(world, observer, service) ?? { kind: 'not-recovered', service: service.id },
    );
  return [...stops, ...out];
}

function cannotStart(machine: Machine, service: Service): Symptom | undefined {
  const failed = runsOn(machine, service) ? undefined : failedOn(machine, service);
  return failed && { kind: 'cannot-start', resource: failed.id, machine: machine.name };
}

function unreachable(world: World, observer: Observer, service: Service): Symptom | undefined {
  const [holder] = observer.holders(world, service);
  const endpoint = observer.silentEndpoint(world, service);
  if (!holder || !endpoint) return undefined;
  return {
    kind: 'unreachable',
    service: service.id,
    machine: holder.name,
    address: endpoint.address,
    port: endpoint.port,
  };
}

function safety({ world, observer, expected, written }: Run): Symptom[] {
  const doubles = observer.entries
    .filter((entry) => DOUBLES.includes(entry.kind) && !isHarmless(entry, observer))
    .map(
      ({ facts }): Symptom => ({
        kind: 'active-twice',
        what: String(facts.what),
        machines: facts.machines as string[],
      }),
    );
  const losses = expected.flatMap((service): Symptom[] => {
    const paths = written.get(service.id) ?? [];
    const lost = Math.max(0, ...observer.holders(world, service).map((machine) => missingOn(machine, paths).length));
    return lost > 0 ? [{ kind: 'lost-writes', service: service.id, lost, written: paths.length }] : [];
  });
  return [...doubles, ...losses];
}

/** Fencing by disk leaves a node running. What it still has active can do no harm, unless that is an address. */
function isHarmless({ id, kind, facts }: HistoryEntry, observer: Observer): boolean {
  const { fencesByDisk, services } = observer.baseline.topology;
  const isAddress = services.some(({ primitives }) =>
    primitives.some((each) => each.id === facts.what && each.address),
  );
  if (kind !== 'danger.active-twice' || !fencesByDisk) return false;
  const harmless = isAddress ? [...observer.isolated] : fencedMachines(observer, id);
  return (facts.machines as string[]).filter((machine) => !harmless.includes(machine)).length < 2;
}

/** The storage that the scenario has taken away and for which there is no spare. */
function lostSinglePoints({ world, observer, faults }: Run): SinglePoint[] {
  const { topology } = observer.baseline;
  const survivors = quorateNodes(world, observer).map(({ name }) => name);
  const servers = storageServers(topology).filter((server) =>
    faults.some((fault) => {
      if (fault.kind === 'split')
        return fault.sides.some(
          (side) =>
            !side.includes(server) &&
            fault.sides.flat().includes(server) &&
            side.some((name) => survivors.includes(name)),
        );
      return (
        ['power-off', 'freeze', 'isolate', 'storage-server'].includes(fault.kind) &&
        'machine' in fault &&
        fault.machine === server
      );
    }),
  );
  const cut = faults.filter((fault) => fault.kind === 'storage-path');
  const paths = cut.filter(({ machine, server }) => {
    const between = (path: { machine: string; server: string }) => path.machine === machine && path.server === server;
    return topology.paths.filter(between).length === 1;
  });
  return [
    ...servers.map((machine) => ({ kind: 'storage-server' as const, machine })),
    ...paths.map(({ machine, server }) => ({ kind: 'storage-path' as const, machine, server })),
  ];
}

const STORAGE_AGENTS = ['Filesystem', 'LVM-activate', 'LVM', 'iscsi'];

/** Whether the loss of the shared disks is enough to explain a symptom. */
function needsStorage(symptom: Symptom, { observer }: Run): boolean {
  const { services, fencesByDisk } = observer.baseline.topology;
  if (symptom.kind === 'not-fenced') return fencesByDisk;
  if (symptom.kind !== 'not-recovered' && symptom.kind !== 'unreachable') return false;
  const usesDisks = ({ primitives }: Service) => primitives.some(({ type }) => STORAGE_AGENTS.includes(type));
  // Constraints can tie any service to one with disks, so it is excused if that one is out as well.
  return fencesByDisk || services.some((service) => usesDisks(service) && observer.down.includes(service));
}

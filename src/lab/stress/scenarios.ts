import type { World } from '../../world/world';
import type { Baseline } from './baseline';
import { roleOn, runsOn } from './services';
import { type StoragePath, storageServers, type Topology } from './topology';

/** One thing that goes wrong. Nodes are named by their machines. */
export type StressFault =
  | { readonly kind: 'power-off' | 'freeze' | 'isolate'; readonly machine: string }
  | { readonly kind: 'split'; readonly sides: readonly [readonly string[], readonly string[]] }
  /** A primitive dies without the cluster being told. */
  | { readonly kind: 'kill'; readonly resource: string }
  /** A service is banned from every other node. */
  | { readonly kind: 'move'; readonly service: string; readonly machine: string }
  | ({ readonly kind: 'storage-path' } & StoragePath)
  | { readonly kind: 'storage-server' | 'quorum-device'; readonly machine: string }
  | { readonly kind: 'cold-restart' };

export type FaultKind = StressFault['kind'];

/** What is tried in one fork: no fault, one, or a second after the cluster has dealt with the first. */
export interface Scenario {
  /** For example `power-off:node1`, `move:web:node2` or `power-off:node1+kill:web`. Without faults, `baseline`. */
  readonly id: string;
  readonly faults: readonly StressFault[];
}

export interface ScenarioOptions {
  /** Only faults of these kinds. */
  readonly kinds?: readonly FaultKind[];
  /** Also pairs of faults. */
  readonly pairs?: boolean;
}

/** Larger clusters get one split of each size, because the number of splits doubles with each node. */
const ALL_SPLITS_MAX = 6;

/** Faults that leave the rest of the cluster to carry on, so that a second one makes sense. */
const PAIRED: readonly FaultKind[] = ['power-off', 'kill', 'storage-path', 'quorum-device'];

export function scenariosOf({ world, topology }: Baseline, { kinds, pairs }: ScenarioOptions = {}): Scenario[] {
  if (topology.nodes.length === 0) return [];
  const faults = faultsOf(world, topology).filter(({ kind }) => kinds?.includes(kind) ?? true);
  const paired = pairs ? faults.filter(({ kind }) => PAIRED.includes(kind)) : [];
  const doubles = paired.flatMap((first, at) =>
    paired.slice(at + 1).flatMap((second) => (isRedundant(first, second) ? [] : [[first, second]])),
  );
  return [[], ...faults.map((fault) => [fault]), ...doubles].map((each) => ({
    id: each.map(idOf).join('+') || 'baseline',
    faults: each,
  }));
}

function faultsOf(world: World, topology: Topology): StressFault[] {
  const { nodes, services, paths, quorumDevices } = topology;
  const machines = nodes.map(({ machine }) => machine);
  const members = Object.values(world.machines).filter(({ name }) => machines.includes(name));
  const clusters = [...new Set(nodes.map(({ cluster }) => cluster))].map((id) =>
    nodes.filter(({ cluster }) => cluster === id).map(({ machine }) => machine),
  );
  const remotes = nodes.filter(({ isRemote }) => isRemote).map(({ machine }) => machine);
  const moves = services.flatMap((service) => {
    const holder = members.find((machine) => runsOn(machine, service))?.name;
    const others = clusters.find((cluster) => holder && cluster.includes(holder))?.filter((name) => name !== holder);
    if (service.kind === 'clone' || !others) return [];
    return others.map((machine) => ({ kind: 'move' as const, service: service.id, machine }));
  });
  return [
    ...(['power-off', 'freeze', 'isolate'] as const).flatMap((kind) => machines.map((machine) => ({ kind, machine }))),
    ...clusters.flatMap((cluster) => splitsOf(cluster.filter((machine) => !remotes.includes(machine)))),
    ...services
      .flatMap(({ primitives }) => primitives)
      .filter(({ id }) => members.some((machine) => roleOn(machine, id)))
      .map(({ id }) => ({ kind: 'kill' as const, resource: id })),
    ...moves,
    ...paths.map((path) => ({ kind: 'storage-path' as const, ...path })),
    ...storageServers(topology)
      .filter((machine) => !machines.includes(machine))
      .map((machine) => ({ kind: 'storage-server' as const, machine })),
    ...quorumDevices.map((machine) => ({ kind: 'quorum-device' as const, machine })),
    { kind: 'cold-restart' },
  ];
}

/** The smaller side comes first. */
function splitsOf(nodes: readonly string[]): StressFault[] {
  const subset = (bits: number) => nodes.filter((_, at) => bits & (1 << at));
  const sides =
    nodes.length > ALL_SPLITS_MAX
      ? nodes.map((_, size) => nodes.slice(0, size))
      : Array.from({ length: 2 ** nodes.length }, (_, bits) => subset(bits));
  return sides
    .filter(
      ({ length, 0: first }) =>
        length > 0 && (2 * length < nodes.length || (2 * length === nodes.length && first === nodes[0])),
    )
    .sort((a, b) => a.length - b.length)
    .map((side) => ({ kind: 'split', sides: [side, nodes.filter((node) => !side.includes(node))] }));
}

/** A path can't be cut once one of its ends is off. */
function isRedundant(first: StressFault, second: StressFault): boolean {
  return (
    first.kind === 'power-off' &&
    second.kind === 'storage-path' &&
    [second.machine, second.server].includes(first.machine)
  );
}

function idOf(fault: StressFault): string {
  switch (fault.kind) {
    case 'split':
      return `split:${fault.sides.join('|')}`;
    case 'kill':
      return `kill:${fault.resource}`;
    case 'move':
      return `move:${fault.service}:${fault.machine}`;
    case 'storage-path':
      return `storage-path:${fault.machine}:${fault.server}:${fault.network}`;
    case 'cold-restart':
      return fault.kind;
    default:
      return `${fault.kind}:${fault.machine}`;
  }
}

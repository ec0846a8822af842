import { entryOf } from '../../kernel/records';
import { guestAt } from '../../network/guests';
import { formatMoment } from '../../pacemaker/scheduler/values/iso8601';
import type { RuleTime } from '../../pacemaker/scheduler/values/rule-times';
import { roleOn } from '../judge/roles';
import { isBrokenCopy } from '../rehearsal-notes';
import type { Baseline } from './baseline';
import { isRestricted } from './restrictions';
import { REVIEW } from './review-row';
import { machinesOf, primaryIn, type StoragePath, storageServers } from './topology';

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
  | { readonly kind: 'cold-restart' }
  /** The node reboots in good order, rejoins, and is then given each service. */
  | { readonly kind: 'reboot'; readonly machine: string }
  /** The cable that leads to a virtual IP is pulled. */
  | { readonly kind: 'uplink'; readonly machine: string; readonly nic: string; readonly network: string }
  /** A service moves to a node on which every action takes longer. */
  | { readonly kind: 'slow-start'; readonly service: string; readonly machine: string }
  /** The node freezes. Then the first attempt to fence it fails, or the node that is taking over is reset, or each later primary freezes too. */
  | { readonly kind: 'second-fault'; readonly machine: string; readonly during: 'fencing' | 'recovery' | 'service' }
  /** The clocks advance to a time at which rules of the CIB have other values. */
  | ({ readonly kind: 'rule-time' } & RuleTime)
  /** Nothing is broken: what each resource uses is compared with the constraints. */
  | { readonly kind: 'dependency' };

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
  /** Also the configuration review. Default: unless `kinds` is given. */
  readonly review?: boolean;
}

/** Larger clusters get one split of each size, because the number of splits doubles with each node. */
const ALL_SPLITS_MAX = 6;

/** Each of the rules' times costs a scenario for every node. */
export const TIMES_MAX = 6;

/** Faults that leave the rest of the cluster to carry on, so that a second one makes sense. */
const PAIRED: readonly FaultKind[] = ['power-off', 'kill', 'storage-path', 'quorum-device'];

export function scenariosOf(baseline: Baseline, options: ScenarioOptions = {}): Scenario[] {
  const { kinds, pairs, review = kinds === undefined } = options;
  if (baseline.topology.nodes.length === 0) return [];
  if (isBrokenCopy(baseline.world)) return [{ id: 'baseline', faults: [] }];

  const possible = baseline.topology.isVrrp ? routerFaultsOf(baseline) : faultsOf(baseline);
  const faults = possible.filter(({ kind }) => kinds?.includes(kind) ?? true);
  const paired = pairs ? faults.filter(({ kind }) => PAIRED.includes(kind)) : [];
  const doubles = paired.flatMap((first, at) =>
    paired.slice(at + 1).flatMap((second) => (isRedundant(first, second) ? [] : [[first, second]])),
  );
  // A rule may do no harm until a failover is needed.
  const failovers = faults
    .filter(({ kind }) => kind === 'rule-time')
    .flatMap((time) => baseline.topology.nodes.map(({ machine }) => [time, { kind: 'power-off' as const, machine }]));
  const scenarios = [[], ...faults.map((fault) => [fault]), ...failovers, ...doubles].map((each) => ({
    id: each.map(idOf).join('+') || 'baseline',
    faults: each,
  }));
  return review ? [...scenarios, { id: REVIEW, faults: [] }] : scenarios;
}

function faultsOf(baseline: Baseline): StressFault[] {
  const { world, topology, observation } = baseline;
  const { nodes, primitives, paths, quorumDevices } = topology;
  const machines = nodes.map(({ machine }) => machine);
  const clusters = [...new Set(nodes.map(({ cluster }) => cluster))].map((id) =>
    nodes.filter(({ cluster }) => cluster === id).map(({ machine }) => machine),
  );
  const voters = nodes.filter(({ isRemote }) => !isRemote).map(({ machine }) => machine);
  const movable = observation.services.flatMap(({ service, holders: [holder] }) => {
    const others = clusters.find((cluster) => holder && cluster.includes(holder))?.filter((name) => name !== holder);
    return holder && others?.length && service.kind !== 'clone' ? { service: service.id, holder, others } : [];
  });
  const busiest = movable.find(({ holder }) => !storageServers(topology).includes(holder))?.holder;
  const primary = primaryIn(topology, world);
  return [
    ...(['power-off', 'freeze', 'isolate'] as const).flatMap((kind) => machines.map((machine) => ({ kind, machine }))),
    ...clusters.flatMap((cluster) => splitsOf(cluster.filter((machine) => voters.includes(machine)))),
    ...primitives
      .filter(({ id }) => machinesOf(topology, world).some((machine) => roleOn(machine, id)))
      .map(({ id }) => ({ kind: 'kill' as const, resource: id })),
    ...movable.flatMap(({ service, others }) => others.map((machine) => ({ kind: 'move' as const, service, machine }))),
    ...paths.map((path) => ({ kind: 'storage-path' as const, ...path })),
    ...storageServers(topology)
      .filter((machine) => !machines.includes(machine))
      .map((machine) => ({ kind: 'storage-server' as const, machine })),
    ...quorumDevices.map((machine) => ({ kind: 'quorum-device' as const, machine })),
    { kind: 'cold-restart' },
    ...voters.map((machine) => ({ kind: 'reboot' as const, machine })),
    ...uplinksOf(baseline),
    ...movable.map(({ service, others }) => {
      const machine = others.find((name) => !isRestricted(baseline, service, name)) ?? others[0] ?? '';
      return { kind: 'slow-start' as const, service, machine };
    }),
    ...(['fencing', 'recovery'] as const).flatMap((during) =>
      busiest === undefined ? [] : { kind: 'second-fault' as const, machine: busiest, during },
    ),
    ...(primary ? [{ kind: 'second-fault', machine: primary, during: 'service' } as const] : []),
    { kind: 'dependency' },
    ...topology.times
      .slice(0, baseline.ruleset.ruleTimes ? TIMES_MAX : 0)
      .map((time) => ({ kind: 'rule-time' as const, ...time })),
  ];
}

/** No split is tried: VRRP has no quorum, so a split gives two masters however it is configured. */
function routerFaultsOf(baseline: Baseline): StressFault[] {
  const { nodes, primitives } = baseline.topology;
  const servers = new Set(primitives.flatMap(({ id, address }) => (address ? [] : id)));
  return [
    ...(['power-off', 'freeze', 'isolate'] as const).flatMap((kind) => nodes.map(({ machine }) => ({ kind, machine }))),
    ...[...servers].map((resource) => ({ kind: 'kill' as const, resource })),
    { kind: 'cold-restart' },
    ...nodes.map(({ machine }) => ({ kind: 'reboot' as const, machine })),
    ...uplinksOf(baseline),
  ];
}

/** The cables behind the virtual IPs that answer. Of a bond or a bridge, that is the port in use. */
export function uplinksOf({ world, observation }: Baseline) {
  const uplinks = observation.addresses.flatMap(({ address, holders: [machine = ''], isUp }) => {
    const node = entryOf(world.machines, machine);
    const nics = node?.network.nics ?? [];
    const device = node && guestAt(node, address)?.device;
    const holder = nics.find(
      ({ name, addresses }) => name === device || addresses.some((each) => each.address === address),
    );
    const port = nics.find(
      ({ name, port }) => port?.master === holder?.name && name === (holder?.bond?.active ?? name),
    );
    const { name: nic, network } = (holder?.kind ? port : holder) ?? {};
    return isUp && nic && network ? [{ kind: 'uplink' as const, machine, nic, network }] : [];
  });
  return [...new Map(uplinks.map((fault) => [idOf(fault), fault])).values()];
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

/** The kind and then the subjects, in the order in which `faultsOf` gives them. */
function idOf(fault: StressFault): string {
  if (fault.kind === 'split') return `split:${fault.sides.join('|')}`;
  if (fault.kind === 'uplink') return `uplink:${fault.machine}:${fault.nic}`;
  if (fault.kind === 'rule-time') return `rule-time:${formatMoment(fault.at).replace(' ', 'T')}`;
  return Object.values(fault).join(':');
}

import { formatMoment } from '../../pacemaker/scheduler/values/iso8601';
import { isAsynchronous } from '../../storage/drbd/states';
import { isBrokenCopy } from '../rehearsal-notes';
import type { Baseline } from './baseline';
import { cablesOf, clustersIn, type FaultOf, faultsIn, votersOf } from './faults';
import { timesToTry } from './later-times';
import { isRestricted } from './restrictions';
import { REVIEW } from './review-row';
import { type LaterTime, machinesOf, primaryIn, storageServers } from './topology';

/** One step of a scenario: a fault of the common list, or something that only the stress test does. */
export type StressFault =
  /** In a `reboot`, the node rejoins and is then given each service. */
  | FaultOf<'power-off' | 'freeze' | 'panic' | 'reboot' | 'isolate' | 'standby' | 'corosync' | 'kill'>
  | FaultOf<'split' | 'link' | 'uplink' | 'storage-path' | 'storage-server' | 'quorum-device'>
  /** A service is banned from every other node. */
  | { readonly kind: 'move'; readonly service: string; readonly machine: string }
  /** A service is put on a node and left there, so that the next fault finds it in that place. */
  | { readonly kind: 'handover'; readonly service: string; readonly machine: string }
  /** The links that were cut return. */
  | { readonly kind: 'repair' }
  /** The node is cut off from its peers, confirms a write, and loses power before anything has noticed. */
  | { readonly kind: 'unsent-write'; readonly machine: string }
  /** The node drops the packets of DRBD, and no others. */
  | { readonly kind: 'replication'; readonly machine: string }
  | { readonly kind: 'cold-restart' }
  /** A service moves to a node on which every action takes longer. */
  | { readonly kind: 'slow-start'; readonly service: string; readonly machine: string }
  /** The node freezes. Then the first attempt to fence it fails, or the node that is taking over is reset, or each later primary freezes too. */
  | { readonly kind: 'second-fault'; readonly machine: string; readonly during: 'fencing' | 'recovery' | 'service' }
  /** The clocks advance to a time at which rules of the CIB have other values, or a job is due. */
  | ({ readonly kind: 'rule-time' } & LaterTime)
  /** Nothing is broken: what each resource uses is compared with the constraints. */
  | { readonly kind: 'dependency' };

export type FaultKind = StressFault['kind'];

/** What is tried in one fork: no fault, one, or each of several after the cluster has dealt with the one before. */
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

/** Faults that leave the rest of the cluster to carry on, so that a second one makes sense. */
const PAIRED: readonly FaultKind[] = ['power-off', 'kill', 'storage-path', 'quorum-device'];

/** These differ from a freeze or a move only for a node that runs a service, so only one such node gets them. */
export const OF_HOLDER = ['panic', 'corosync', 'standby'] as const;

/** Steps that break nothing. */
const PREPARING: readonly FaultKind[] = ['handover', 'repair'];

export function scenariosOf(baseline: Baseline, options: ScenarioOptions = {}): Scenario[] {
  const { kinds, pairs, review = kinds === undefined } = options;
  if (baseline.topology.nodes.length === 0) return [];
  if (isBrokenCopy(baseline.world)) return [{ id: 'baseline', faults: [] }];

  const possible = baseline.topology.isVrrp ? routerFaultsOf(baseline) : faultsOf(baseline);
  const isWanted = (kind: FaultKind) => kinds?.includes(kind) ?? true;
  const faults = possible.filter(({ kind }) => isWanted(kind));
  const paired = pairs ? faults.filter(({ kind }) => PAIRED.includes(kind)) : [];
  const doubles = paired.flatMap((first, at) =>
    paired.slice(at + 1).flatMap((second) => (isRedundant(first, second) ? [] : [[first, second]])),
  );
  // A rule may do no harm until a failover is needed.
  const failovers = faults
    .filter(({ kind }) => kind === 'rule-time')
    .flatMap((time) => baseline.topology.nodes.map(({ machine }) => [time, { kind: 'power-off' as const, machine }]));
  const sequels = [...sequelsOf(baseline), ...blockedMirrors(baseline)].filter((steps) =>
    steps.every(({ kind }) => isWanted(kind) || PREPARING.includes(kind)),
  );
  const scenarios = [[], ...faults.map((fault) => [fault]), ...failovers, ...sequels, ...doubles].map((each) => ({
    id: each.map(idOf).join('+') || 'baseline',
    faults: each,
  }));
  return review ? [...scenarios, { id: REVIEW, faults: [] }] : scenarios;
}

/** The services that run on one node, and the other nodes of their cluster. */
function movableIn(baseline: Baseline) {
  return baseline.observation.services.flatMap(({ service, holders: [holder] }) => {
    const cluster = clustersIn(baseline).find((machines) => holder && machines.includes(holder));
    const others = cluster?.filter((name) => name !== holder) ?? [];
    const spare = others.find((name) => !isRestricted(baseline, service.id, name));
    if (!holder || others.length === 0 || service.kind === 'clone') return [];
    return { service: service.id, isPromotable: service.kind === 'promotable', holder, others, spare };
  });
}

/** No setting makes up for the loss of a node that also serves the shared disks. */
const exposedIn = (baseline: Baseline) =>
  movableIn(baseline).filter(({ holder }) => !storageServers(baseline.topology).includes(holder));

function faultsOf(baseline: Baseline): StressFault[] {
  const { world, topology } = baseline;
  const movable = movableIn(baseline);
  const busiest = exposedIn(baseline)[0]?.holder;
  const primary = primaryIn(topology, world);
  return [
    ...faultsIn(baseline, ['power-off', 'freeze', 'isolate', 'split', 'kill']),
    ...movable.flatMap(({ service, others }) => others.map((machine) => ({ kind: 'move' as const, service, machine }))),
    ...faultsIn(baseline, ['storage-path', 'storage-server', 'quorum-device']),
    { kind: 'cold-restart' },
    ...faultsIn(baseline, ['reboot']),
    ...uplinksIn(baseline),
    ...faultsIn(baseline, ['link']),
    ...faultsIn(baseline, OF_HOLDER).filter(({ machine }) => machine === busiest),
    ...movable.map(({ service, others, spare = others[0] ?? '' }) => ({
      kind: 'slow-start' as const,
      service,
      machine: spare,
    })),
    ...(['fencing', 'recovery'] as const).flatMap((during) =>
      busiest === undefined ? [] : { kind: 'second-fault' as const, machine: busiest, during },
    ),
    ...(primary ? [{ kind: 'second-fault', machine: primary, during: 'service' } as const] : []),
    ...asynchronousPrimaries(baseline),
    { kind: 'dependency' },
    ...timesToTry(baseline).map((time) => ({ kind: 'rule-time' as const, ...time })),
  ];
}

/** With protocol C, no write is confirmed while the peer is silent. */
const asynchronousPrimaries = ({ world, topology }: Baseline): StressFault[] =>
  machinesOf(topology, world).flatMap(({ name: machine, drbd = {} }) =>
    Object.values(drbd).some((volume) => volume.role === 'Primary' && isAsynchronous(volume))
      ? { kind: 'unsent-write', machine }
      : [],
  );

const routerFaultsOf = (baseline: Baseline): StressFault[] => [
  ...faultsIn(baseline, ['power-off', 'freeze', 'isolate', 'kill']),
  { kind: 'cold-restart' },
  ...faultsIn(baseline, ['reboot']),
  ...uplinksIn(baseline),
];

function uplinksIn(baseline: Baseline): StressFault[] {
  const inUse = faultsIn(baseline, ['uplink']);
  return [...new Set(inUse.map(({ machine }) => machine))].flatMap((machine) => cablesOf(baseline, machine));
}

/** The weaknesses that no fault shows in the cluster as it stands. */
function sequelsOf(baseline: Baseline): StressFault[][] {
  const exposed = exposedIn(baseline);
  // An address follows a promoted instance, so that comes first.
  const { service, holder, spare } = exposed.find(({ isPromotable }) => isPromotable) ?? exposed[0] ?? {};
  if (baseline.topology.isVrrp || !service || !holder || !spare) return [];

  const handover = (machine: string): StressFault => ({ kind: 'handover', service, machine });
  const links = faultsIn(baseline, ['link']).filter(
    ({ network, machine, peers }) => network && (machine === holder || peers.join() === holder),
  );
  // Only two nodes can both keep quorum, so that it matters which of them has the service.
  const races = votersOf(baseline).length === 2 ? faultsIn(baseline, ['split']) : [];
  return [
    // A fault that the service rides out may leave the spare node without the data, or unfit even after the repair.
    ...links.flatMap((link): StressFault[][] => [
      [link, { kind: 'power-off', machine: holder }],
      [link, { kind: 'repair' }, { kind: 'move', service, machine: spare }],
    ]),
    ...races.map((split) => [handover(spare), split]),
    // Fencing may rest on something that was never saved.
    [{ kind: 'cold-restart' }, handover(holder), { kind: 'freeze', machine: holder }],
  ];
}

/** Where DRBD shares corosync's only network, no cut link stops replication alone, but a packet filter does. */
function blockedMirrors(baseline: Baseline): StressFault[][] {
  const { world, topology } = baseline;
  if (topology.isVrrp || faultsIn(baseline, ['link']).some(({ network }) => network)) return [];
  return machinesOf(topology, world)
    .filter(({ drbd = {} }) => Object.values(drbd).some(({ role, peer }) => role === 'Primary' && peer))
    .map(({ name: machine }) => [
      { kind: 'replication', machine },
      { kind: 'power-off', machine },
    ]);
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
  if (fault.kind === 'link') return `link:${fault.machine}:${fault.network ?? fault.peers}`;
  if (fault.kind === 'rule-time') return `rule-time:${formatMoment(fault.at).replace(' ', 'T')}`;
  return Object.values(fault).join(':');
}

import { agentName } from '../../pacemaker/display/agent-name';
import { primitivesOf } from '../../pacemaker/scheduler/model/resource';
import { parseRole, Role } from '../../pacemaker/scheduler/model/role';
import type { Node, Resource } from '../../pacemaker/scheduler/model/types';
import type { WorkingSet } from '../../pacemaker/scheduler/model/working-set';
import { unpack } from '../../pacemaker/scheduler/unpack';
import { parametersOf } from '../../pacemaker/scheduler/values/resource-meta';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import type { ClusterHold, IdleState, MachineView, PlaceState, ResourceView } from './view';

/** A resource according to one partition's CIB, located by node names. */
interface CibResource extends Omit<ResourceView, 'places' | 'idle'> {
  readonly places: readonly {
    readonly node: string;
    /** For a remote or guest node: the cluster member that holds its connection. */
    readonly host: string | null;
    readonly state: PlaceState;
    readonly managed: boolean;
  }[];
  readonly idle: IdleState;
}

interface CibState {
  readonly resources: readonly CibResource[];
  readonly hold: ClusterHold;
}

/** Cached per CIB, which is immutable. */
const cibStates = new WeakMap<Element, CibState>();

function readCib(cib: Element, now: number): CibState {
  const known = cibStates.get(cib);
  if (known) return known;
  const ws = unpack(cib, now);
  const cibState = { resources: ws.resources.flatMap((top) => withMembers(ws, top)), hold: holdOf(ws) };
  cibStates.set(cib, cibState);
  return cibState;
}

function holdOf(ws: WorkingSet): ClusterHold {
  const { maintenanceMode, stonithEnabled, haveWatchdog, stopAllResources, quorumPolicy } = ws.options;
  if (maintenanceMode) return 'maintenance';
  if (ws.resources.length === 0) return null;
  if (stonithEnabled && !haveWatchdog && !ws.haveFenceDevice) return 'no-fencing';
  if (!ws.quorate && quorumPolicy !== 'ignore') return 'no-quorum';
  return stopAllResources ? 'stop-all' : null;
}

/** A resource, followed by its members if it is a group. */
function withMembers(ws: WorkingSet, top: Resource): CibResource[] {
  if (top.meta.get('internal_rsc') === 'true') return [];
  if (top.orphan && top.running.length === 0) return [];
  if (top.variant !== 'group') return [cibResource(ws, top, null)];
  return [cibResource(ws, top, null), ...top.children.map((member) => cibResource(ws, member, top.id))];
}

function cibResource(ws: WorkingSet, resource: Resource, parent: string | null): CibResource {
  const primitives = [...primitivesOf(resource)];
  const [first] = primitives;
  const single = resource.variant === 'primitive' ? resource : resource.variant === 'clone' ? first : undefined;
  const nodes: Node[] = [];
  for (const each of primitives) for (const node of each.running) if (!nodes.includes(node)) nodes.push(node);
  const failed = ws.failedOperations.some(({ element }) => {
    const name = (element.attributes.operation_key ?? '').replace(/_[a-z_]+_\d+$/, '');
    return primitives.some(({ historyName }) => withoutInstance(historyName) === withoutInstance(name));
  });
  return {
    id: resource.id,
    kind: resource.variant,
    parent,
    agent: single && !(resource.variant === 'clone' && resource.clone?.ofGroup) ? agentName(single) : null,
    address: single ? (parametersOf(ws, single, null).get('ip') ?? null) : null,
    isFenceDevice: first?.isFenceDevice ?? false,
    promotable: resource.promotable,
    parts: partsOf(resource),
    places: nodes.map((node) => {
      const active = primitives.filter(({ running }) => running.includes(node));
      return {
        node: node.name,
        host: hostOf(node),
        state: worst(active.map((each) => stateOn(each, node))),
        managed: active.every(isManaged),
      };
    }),
    idle: idleState(primitives, failed),
  };
}

function hostOf(node: Node): string | null {
  if (!node.isRemote) return null;
  const host = node.connection?.container?.running[0] ?? node.connection?.running[0];
  return host && host !== node ? (hostOf(host) ?? host.name) : '';
}

const withoutInstance = (id: string): string => id.replace(/:\d+$/, '');
const isManaged = ({ managed }: Resource): boolean => managed;

function partsOf(resource: Resource): string[] {
  const below = resource.variant === 'clone' ? (resource.children[0]?.children ?? []) : resource.children;
  return resource.variant === 'primitive' ? [] : below.map(({ id }) => withoutInstance(id));
}

function idleState(primitives: readonly Resource[], failed: boolean): IdleState {
  if (primitives.some(({ blocked }) => blocked)) return 'blocked';
  if (primitives.every(({ meta }) => parseRole(meta.get('target-role')) === Role.Stopped)) return 'disabled';
  return failed ? 'failed' : 'stopped';
}

function stateOn(resource: Resource, node: Node): PlaceState {
  if (resource.blocked) return 'blocked';
  if (resource.failed) return 'failed';
  if (resource.pendingTask === 'start' || resource.pendingTask === 'promote' || resource.pendingTask === 'migrate_from')
    return 'starting';
  if (resource.pendingTask === 'stop' || resource.pendingTask === 'demote' || resource.pendingTask === 'migrate_to')
    return 'stopping';
  if (!node.online && node.unclean) return 'lost';
  if (resource.role === Role.Promoted) return 'promoted';
  return resource.top.promotable ? 'unpromoted' : 'started';
}

/** When several parts run on one node, the state shown is the first of these that applies. */
const SEVERITY: readonly PlaceState[] = [
  'blocked',
  'failed',
  'lost',
  'stopping',
  'starting',
  'promoted',
  'unpromoted',
  'started',
];

function worst(states: readonly PlaceState[]): PlaceState {
  return SEVERITY.find((state) => states.includes(state)) ?? 'started';
}

/** A partition, with the CIB of its DC or else of any member. */
interface Partition {
  readonly members: readonly MachineView[];
  readonly cib: Element;
  readonly quorate: boolean;
}

/** Groups machines by the membership they report. Quorate partitions come first, then larger ones. */
function partitionsOf(world: World, machines: Readonly<Record<string, MachineView>>): Partition[] {
  const byRing = new Map<string, MachineView[]>();
  for (const machine of Object.values(machines)) {
    if (!machine.cluster) continue;
    const key = `${machine.cluster.ringId}|${machine.cluster.members.join(',')}`;
    byRing.set(key, [...(byRing.get(key) ?? []), machine]);
  }
  const found: Partition[] = [];
  for (const members of byRing.values()) {
    const cibOf = ({ name }: MachineView) => world.machines[name]?.pacemaker?.cib ?? null;
    const dc = members.find(({ cluster }) => cluster?.dc === cluster?.nodeName);
    const source = [dc, ...members].find((machine) => machine && cibOf(machine));
    const cib = source && cibOf(source);
    if (cib) found.push({ members, cib, quorate: source.cluster?.quorate ?? false });
  }
  return found.sort((a, b) => Number(b.quorate) - Number(a.quorate) || b.members.length - a.members.length);
}

/** The nodes on which the current transition is about to start resources, so that a move shows no gap. */
function pendingStarts(world: World, members: readonly MachineView[]): Map<string, string> {
  const found = new Map<string, string>();
  for (const { name } of members) {
    const transition = world.machines[name]?.pacemaker?.controller.transition;
    if (!transition || transition.aborted) continue;
    for (const { actions } of transition.synapses) {
      for (const { operation, state, primitive, node } of actions)
        if (operation === 'start' && state !== 'failed' && primitive && node !== null) found.set(primitive.id, node);
    }
  }
  return found;
}

/** The partitions of each cluster, by cluster name. Clusters that share a name are told apart by address. */
function clustersOf(world: World, machines: Readonly<Record<string, MachineView>>): [string, Partition[]][] {
  const partitions = partitionsOf(world, machines);
  const siteOf = ({ members }: Partition) => members[0]?.cluster?.site ?? '';
  const sites = [...new Set(partitions.map(siteOf))];
  const nameOf = (site: string) => site.replace(/ .*/, '');
  const namesAreUnique = new Set(sites.map(nameOf)).size === sites.length;
  return sites.map((site) => [
    namesAreUnique ? nameOf(site) : site,
    partitions.filter((each) => siteOf(each) === site),
  ]);
}

/** The CIB of each cluster's quorate partition, or else of its largest. `cluster` selects a single cluster. */
export function leadingCibs(
  world: World,
  machines: Readonly<Record<string, MachineView>>,
  cluster?: string,
): Element[] {
  return clustersOf(world, machines).flatMap(([name, [first]]) =>
    first && (cluster ?? name) === name ? [first.cib] : [],
  );
}

interface Resources {
  readonly resources: Record<string, ResourceView>;
  readonly hold: ClusterHold;
}

/** The resources of all clusters. An id that occurs in several clusters becomes `ID@CLUSTER`. */
export function resourcesOf(world: World, machines: Readonly<Record<string, MachineView>>): Resources {
  const clusters = clustersOf(world, machines).map(([name, partitions]) => ({
    name,
    ...resourcesIn(world, machines, partitions),
  }));
  const views = clusters.flatMap(({ name, resources }) => {
    const named = (id: string) =>
      clusters.some((other) => other.name !== name && Object.hasOwn(other.resources, id)) ? `${id}@${name}` : id;
    return Object.values(resources).map((each) => ({
      ...each,
      id: named(each.id),
      parent: each.parent && named(each.parent),
      parts: each.parts.map(named),
    }));
  });
  return {
    resources: Object.fromEntries(views.map((each) => [each.id, each])),
    hold: clusters.find(({ hold }) => hold)?.hold ?? null,
  };
}

/**
 * A cluster's resources and where they are active. Each partition reports on its own machines, so a split brain shows a
 * resource on both sides. Machines outside any partition are reported by the leading one.
 */
function resourcesIn(
  world: World,
  machines: Readonly<Record<string, MachineView>>,
  partitions: readonly Partition[],
): Resources {
  /** Node name to machine name. A machine that is off reports no node name, so its host name is used. */
  const machineOf = new Map<string, string>();
  for (const { name, hostname } of Object.values(machines)) {
    machineOf.set(hostname.replace(/\..*/, ''), name);
    machineOf.set(hostname, name);
  }
  for (const { members } of partitions)
    for (const { name, cluster } of members) if (cluster) machineOf.set(cluster.nodeName, name);
  const inCluster = new Set(partitions.flatMap(({ members }) => members.map(({ name }) => name)));
  const resources: Record<string, ResourceView> = {};
  let hold: ClusterHold = null;
  partitions.forEach(({ members, cib }, index) => {
    const cibState = readCib(cib, world.epoch + world.now);
    if (index === 0) hold = cibState.hold;
    const own = new Set(members.map(({ name }) => name));
    const starting = pendingStarts(world, members);
    for (const { places: active, idle, ...resource } of cibState.resources) {
      const startingOn = active.length === 0 && resource.kind === 'primitive' ? starting.get(resource.id) : undefined;
      const places =
        startingOn === undefined
          ? active
          : [{ node: startingOn, host: null, state: 'starting' as const, managed: true }];
      const reported = places.flatMap(({ node, host, state, managed }) => {
        const machine = machineOf.get(node) ?? machineOf.get(host ?? '') ?? node;
        if (own.has(machine)) return [{ machine, state, managed }];
        if (index === 0 && host !== null) return [{ machine, state, managed }];
        const isLost = index === 0 && !inCluster.has(machine);
        return isLost ? [{ machine, state: 'lost' as const, managed }] : [];
      });
      const before = resources[resource.id];
      resources[resource.id] = before
        ? {
            ...before,
            places: [...before.places, ...reported],
            idle: before.places.length + reported.length > 0 ? null : before.idle,
          }
        : { ...resource, places: reported, idle: reported.length > 0 ? null : idle };
    }
  });
  return { resources, hold };
}

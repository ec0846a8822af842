import { entryOf, setEntry } from '../kernel/records';
import { agentName } from '../pacemaker/display/agent-name';
import { failuresOf } from '../pacemaker/explain/failures';
import type { Cluster } from '../pacemaker/scheduler/model/cluster';
import type { Node, Primitive, Resource } from '../pacemaker/scheduler/model/resource';
import { parseRole, Role } from '../pacemaker/scheduler/model/role';
import { isActive, isPromotable, isRemote, primitivesOf } from '../pacemaker/scheduler/model/tree';
import { readStatus } from '../pacemaker/scheduler/state';
import type { World } from '../world/world';
import type { Element } from '../world/xml';
import type { ClusterHold, IdleState, MachineView, PlaceState, ResourceView } from './cluster-view';
import { machineNamed } from './fence-view';
import type { SiteView } from './site-view';
import { siteViewOf } from './sites';

/** A resource according to one partition's CIB, located by node names. */
interface CibResource extends Omit<ResourceView, 'places' | 'idle'> {
  readonly places: readonly {
    readonly node: string;
    /** For a remote or guest node: the cluster member that holds its connection. */
    readonly host: string | null;
    readonly state: PlaceState;
    readonly instances: number;
    readonly managed: boolean;
  }[];
  readonly idle: IdleState;
}

interface CibState {
  readonly cluster: Cluster;
  readonly resources: readonly CibResource[];
  readonly hold: ClusterHold;
}

/** Cached per CIB, which is immutable. */
const cibStates = new WeakMap<Element, CibState>();

function readCib(cib: Element, now: number): CibState {
  const known = cibStates.get(cib);
  if (known) return known;
  const cibState = cibStateOf(readStatus(cib, now));
  cibStates.set(cib, cibState);
  return cibState;
}

export function cibStateOf(cluster: Cluster): CibState {
  return { cluster, resources: cluster.resources.flatMap((top) => withMembers(cluster, top)), hold: holdOf(cluster) };
}

function holdOf(cluster: Cluster): ClusterHold {
  const { maintenanceMode, stonithEnabled, haveWatchdog, stopAllResources, noQuorumPolicy } = cluster.options;
  if (maintenanceMode) return 'maintenance';
  if (cluster.resources.length === 0) return null;
  if (stonithEnabled && !haveWatchdog && !cluster.hasFenceDevice) return 'no-fencing';
  if (!cluster.hasQuorum && noQuorumPolicy !== 'ignore') return 'no-quorum';
  return stopAllResources ? 'stop-all' : null;
}

/** A resource, followed by its members if it is a group. */
function withMembers(cluster: Cluster, top: Resource): CibResource[] {
  if (top.meta.get('internal_rsc') === 'true') return [];
  if (top.orphan && !isActive(top)) return [];
  if (top.kind !== 'group') return [cibResource(cluster, top, null)];
  return [cibResource(cluster, top, null), ...top.children.map((member) => cibResource(cluster, member, top.id))];
}

function cibResource(cluster: Cluster, resource: Resource, parent: string | null): CibResource {
  const primitives = primitivesOf(resource);
  const [first] = primitives;
  const single = resource.kind === 'primitive' ? resource : resource.kind === 'clone' ? first : undefined;
  const nodes = [...new Set(primitives.flatMap(({ status }) => status.activeOn))];
  const hasFailed = ({ baseId }: Primitive) => cluster.failures.some((failure) => failure.resource.baseId === baseId);
  /** A member of a group that has failed and stopped leaves the members before it running. */
  const isIncomplete = (active: readonly Primitive[]) =>
    active.some(({ parent: group }) =>
      (group?.kind === 'group' ? primitivesOf(group) : []).some(
        (member) => !isActive(member) && ['failed', 'blocked'].includes(idleState([member], hasFailed(member))),
      ),
    );
  // The members of a group are listed, and counted, on their own.
  const count = ({ length }: readonly Primitive[]) => (resource.kind === 'group' ? 0 : length);
  const ticket = cluster.constraints.tickets.find(
    (each) =>
      (!each.ticket.granted || each.ticket.standby) &&
      primitivesOf(each.resource).some((one) => primitives.includes(one)),
  )?.ticket;
  const exitReason = failuresOf(cluster, resource)[0]?.reason;
  const mounts = primitives.filter(({ agent }) => agentName(agent).endsWith(':Filesystem'));
  const directories = [...new Set(mounts.flatMap((each) => cluster.parameters(each, null).get('directory') ?? []))];
  return {
    id: resource.id,
    kind: resource.kind,
    parent,
    agent: single && resource.children[0]?.kind !== 'group' ? agentName(single.agent) : null,
    address: single ? (cluster.parameters(single, null).get('ip') ?? null) : null,
    ...(directories.length > 0 && { directories }),
    isFenceDevice: first?.isFenceDevice ?? false,
    ...(first && primitives.every(({ agent }) => STORAGE_AGENTS.test(agentName(agent))) && { isStorage: true }),
    promotable: resource.kind === 'clone' && resource.promotable,
    ...(resource.kind === 'clone' && resource.promotable && { promotedMax: resource.promotedMax }),
    parts: partsOf(resource),
    ...(resource.kind === 'clone' && first && { primitive: first.baseId }),
    instances: count(primitives.filter((each) => !each.orphan || isActive(each))),
    places: nodes.map((node) => {
      const active = primitives.filter(({ status }) => status.activeOn.includes(node));
      return {
        node: node.name,
        host: hostOf(node),
        state: worst([
          ...active.map((each) => stateOn(each, node)),
          ...(resource.kind !== 'primitive' && isIncomplete(active) ? (['failed'] as const) : []),
        ]),
        instances: count(active),
        managed: active.every(isManaged),
      };
    }),
    idle: idleState(primitives, primitives.some(hasFailed)),
    ...(exitReason && { exitReason }),
    ...(ticket && { lacksTicket: ticket.id }),
  };
}

const STORAGE_AGENTS = /:(controld|lvmlockd|LVM-activate|Filesystem)$/;

function hostOf(node: Node): string | null {
  if (!isRemote(node)) return null;
  const host = node.connection?.container?.status.activeOn[0] ?? node.connection?.status.activeOn[0];
  return host && host !== node ? (hostOf(host) ?? host.name) : '';
}

const isManaged = ({ unmanaged }: Resource): boolean => !unmanaged;

function partsOf(resource: Resource): string[] {
  const below = resource.kind === 'clone' ? (resource.children[0]?.children ?? []) : resource.children;
  return resource.kind === 'bundle' ? [] : below.map(({ baseId }) => baseId);
}

export const isDisabled = ({ meta }: Resource): boolean => parseRole(meta.get('target-role')) === Role.Stopped;

function idleState(primitives: readonly Resource[], failed: boolean): IdleState {
  if (primitives.some(({ blocked }) => blocked)) return 'blocked';
  if (primitives.every(isDisabled)) return 'disabled';
  return failed ? 'failed' : 'stopped';
}

function stateOn(resource: Primitive, node: Node): PlaceState {
  if (resource.blocked) return 'blocked';
  if (resource.status.failed) return 'failed';
  const pending = resource.status.pending?.entry.task ?? '';
  if (['start', 'promote', 'migrate_from'].includes(pending)) return 'starting';
  if (['stop', 'demote', 'migrate_to'].includes(pending)) return 'stopping';
  if (!node.online && node.unclean) return 'lost';
  if (resource.status.role === Role.Promoted) return 'promoted';
  return isPromotable(resource) ? 'unpromoted' : 'started';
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
    const cibOf = ({ name }: MachineView) => entryOf(world.machines, name)?.pacemaker?.cib ?? null;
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
    const transition = entryOf(world.machines, name)?.pacemaker?.controller.transition;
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
  readonly sites: readonly SiteView[];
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
    sites: clusters.flatMap(({ sites }) => sites),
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
  const site = partitions[0]?.members[0]?.cluster?.site ?? '';
  const leading = partitions[0] && readCib(partitions[0].cib, world.epoch + world.now).cluster;
  // The name of a remote node need not be its machine's.
  for (const node of leading?.nodes ?? []) {
    if (!leading || !node.connection || node.implied || machineOf.has(node.name)) continue;
    const server = leading.parameters(node.connection, null);
    const names = [node.name, server.get('server') ?? server.get('addr') ?? ''];
    const machine = names.map((name) => machineNamed(world, name)).find((name) => Object.hasOwn(machines, name));
    if (machine) machineOf.set(node.name, machine);
  }
  const inCluster = new Set(partitions.flatMap(({ members }) => members.map(({ name }) => name)));
  const resources: Record<string, ResourceView> = {};
  let hold: ClusterHold = null;
  partitions.forEach(({ members, cib }, index) => {
    const cibState = readCib(cib, world.epoch + world.now);
    if (index === 0) hold = cibState.hold;
    const own = new Set(members.map(({ name }) => name));
    const starting = pendingStarts(world, members);
    for (const { places: active, idle, ...resource } of cibState.resources) {
      const startingOn =
        active.length === 0 && resource.kind !== 'clone' ? starting.get(resource.parts[0] ?? resource.id) : undefined;
      const places =
        startingOn === undefined
          ? active
          : [{ node: startingOn, host: null, state: 'starting' as const, instances: 0, managed: true }];
      const reported = places.flatMap(({ node, host, ...place }) => {
        const machine = machineOf.get(node) ?? machineOf.get(host ?? '') ?? node;
        if (own.has(machine)) return [{ machine, ...place }];
        if (index === 0 && host !== null) return [{ machine, ...place }];
        const isLost = index === 0 && !inCluster.has(machine);
        return isLost ? [{ machine, ...place, state: 'lost' as const }] : [];
      });
      const before = entryOf(resources, resource.id);
      setEntry(
        resources,
        resource.id,
        before
          ? {
              ...before,
              places: [...before.places, ...reported],
              idle: before.places.length + reported.length > 0 ? null : before.idle,
            }
          : { ...resource, site, places: reported, idle: reported.length > 0 ? null : idle },
      );
    }
  });
  return { resources, hold, sites: leading ? [siteViewOf(world, site, leading, (node) => machineOf.get(node))] : [] };
}

/**
 * A client outside the cluster that keeps trying every virtual IP. It only reads worlds and keeps its findings beside
 * them, so it changes neither a run nor its replay.
 */
import { COROSYNC_CONF } from '../../corosync/config';
import { defaultPort, isSocketOf } from '../../lab/stress/listeners';
import { exists } from '../../machine/files';
import { connect, holdersOf, ping } from '../../network/reach';
import { routeTo } from '../../network/routes';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { descendant, walk } from '../../xml/walk';
import type { ClientView } from './view';

/** A virtual IP, and the types of the agents whose servers clients reach through it. */
interface Target {
  readonly address: string;
  readonly servers: readonly string[];
  /** The servers are in the address's own group, so it is meant for them even while they are down. */
  readonly ownsServers: boolean;
}

const configured = new WeakMap<Element, readonly Target[]>();

function targetsIn(resources: Element): readonly Target[] {
  const services = resources.children.map((top) => {
    const primitives = [...walk(top)].filter(({ name }) => name === 'primitive');
    const addresses = primitives
      .filter(({ attributes }) => /^IPaddr2?$/.test(attributes.type ?? ''))
      .flatMap((primitive) => [...walk(primitive)].find(({ attributes }) => attributes.name === 'ip') ?? [])
      .flatMap(({ attributes }) => attributes.value ?? []);
    return { addresses, types: primitives.map(({ attributes }) => attributes.type ?? '') };
  });
  const withoutAddress = services.flatMap(({ addresses, types }) => (addresses.length === 0 ? types : []));
  return services
    .filter(({ types }) => !types.includes('booth-site'))
    .flatMap(({ addresses, types }) => {
      const ownsServers = types.some((type) => defaultPort(type) !== undefined);
      return addresses.map((address) => ({
        address,
        servers: ownsServers ? types : [...types, ...withoutAddress],
        ownsServers,
      }));
    });
}

/** Null while no Pacemaker runs that could tell. */
function targetsOf(world: World): Target[] | null {
  const lists = Object.values(world.machines).flatMap(({ pacemaker }) => {
    const resources = pacemaker?.cib && descendant(pacemaker.cib, 'configuration', 'resources');
    if (!resources) return [];
    if (!configured.has(resources)) configured.set(resources, targetsIn(resources));
    return [configured.get(resources) ?? []];
  });
  return lists.length === 0 ? null : [...new Map(lists.flat().map((each) => [each.address, each])).values()];
}

interface Probe {
  readonly target: Target;
  readonly view: ClientView;
}

/** The port to try: where a server listens or else last listened. Null means that the client can only ping. */
function portOf(world: World, client: string, holders: readonly Machine[], target: Target, before?: Probe) {
  const listening = holders.flatMap(({ network }) =>
    network.sockets.filter((socket) => target.servers.some((type) => isSocketOf(type, socket))).map(({ port }) => port),
  );
  const known = `${before?.target.servers}` === `${target.servers}` ? (before?.view.port ?? null) : null;
  const usual = target.servers.map(defaultPort).find((port) => port !== undefined) ?? null;
  const candidates = [known, usual].filter((port) => port !== null && listening.includes(port)).concat(listening);
  const open = candidates.find((port) => connect(world, client, target.address, port ?? 0, 'tcp').kind === 'connected');
  return open ?? known ?? candidates[0] ?? (target.ownsServers ? usual : null);
}

/** A machine outside every cluster that is on the address's network. The hypervisor comes first, as it rarely fails. */
function clientFor(world: World, address: string): string | undefined {
  return Object.values(world.machines)
    .filter(({ pacemaker, corosync, power }) => !pacemaker && !corosync && power === 'running')
    .sort((a, b) => Number(b.kind === 'hypervisor') - Number(a.kind === 'hypervisor'))
    .find((machine) => routeTo(world, machine, address)?.gateway === null)?.name;
}

function probe(world: World, target: Target, before?: Probe): Probe[] {
  const { address } = target;
  const client = before?.view.client ?? clientFor(world, address);
  if (client === undefined || !world.machines[client]) return [];
  const holders = Object.values(world.networks).flatMap((network) =>
    holdersOf(world, network, address).map(({ machine }) => machine),
  );
  const port = portOf(world, client, holders, target, before);
  const way = port === null ? ping(world, client, address) : connect(world, client, address, port, 'tcp');
  const servedBy = way.kind === 'connected' && way.machine in world.machines ? way.machine : null;
  const { downSince = null, lastOutage = null, servedBy: earlier = null } = before?.view ?? {};
  const view: ClientView = {
    address,
    port,
    client,
    servedBy,
    holders: [...new Set(holders.map(({ name }) => name))],
    // A service that has not answered yet has had no outage.
    downSince: servedBy !== null ? null : earlier !== null ? world.now : downSince,
    lastOutage: servedBy !== null && downSince !== null ? { from: downSince, to: world.now } : lastOutage,
  };
  return [{ target, view }];
}

/** Most instants change only logs and the daemons' own state. */
const looksSame = (before: World, after: World): boolean =>
  before.faults === after.faults &&
  before.networks === after.networks &&
  Object.values(after.machines).every(({ name, network, power, pacemaker }) => {
    const then = before.machines[name];
    return then?.network === network && then.power === power && then.pacemaker?.cib === pacemaker?.cib;
  });

const findings = new WeakMap<World, readonly Probe[]>();

function next(world: World, before: World | undefined): readonly Probe[] {
  const known = (before && findings.get(before)) ?? [];
  if (before && looksSame(before, world)) return known;
  // The outage goes on while the whole cluster is down, and ends with the cluster's configuration.
  const isConfigured = () => Object.values(world.machines).some((machine) => exists(machine, COROSYNC_CONF));
  const targets = targetsOf(world) ?? (isConfigured() ? known.map(({ target }) => target) : []);
  return targets.flatMap((target) =>
    probe(
      world,
      target,
      known.find(({ view }) => view.address === target.address),
    ),
  );
}

/** What the client has seen up to `world`. `earlier` yields the worlds that led to it, newest first. */
export function clientsOf(world: World, earlier: Iterable<World>): ClientView[] {
  const unseen: World[] = [];
  let before: World | undefined;
  for (const each of earlier) {
    if (findings.has(each)) {
      before = each;
      break;
    }
    unseen.push(each);
  }
  for (const each of [...unseen.reverse(), world]) {
    if (!findings.has(each)) findings.set(each, next(each, before));
    before = each;
  }
  return (findings.get(world) ?? []).map(({ view }) => view);
}

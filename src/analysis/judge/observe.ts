/**
 * The one definition of a working service, from the client's side: it answers, with the right content, and what it
 * confirmed is still there. The topology, the timeline, goals and the stress test all read it. See docs/reference/judge.md.
 */

import { changedMachines } from '../../kernel/changed-machines';
import { isSameNetwork } from '../../kernel/connectivity';
import { entryOf } from '../../kernel/records';
import { peekInode } from '../../machine/files';
import { probedPaths } from '../../network/clients';
import { reach } from '../../network/reach';
import { isDiskLost } from '../../servers/clients/files';
import { awaitsLocks } from '../../storage/lockspaces';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { childNamed } from '../../xml/walk';
import { type Ledger, nextLedgers } from '../clients/ledger';
import type { Primitive } from '../facts/primitives';
import { type Availability, nextAvailability } from './availability';
import { type KnownCluster, nextClusters, serversIn } from './clusters';
import { type Entrance, endpointsAt, entrancesOf, type KnownEndpoint, machinesWith } from './endpoints';
import { guestEntrances, guestProblem, type KnownGuest, nextGuests } from './guests';
import { type Kill, nextKills } from './kills';
import { socketsOf } from './listeners';
import type { Problem } from './problem';
import { isContentRedefined, isRedefined } from './redefinition';
import { refusedDirectory } from './refused-writes';
import { type Answer, ask } from './request';
import { awaitsProbe, haveSameRoles, roleOn } from './roles';
import { scriptOf, scriptSocketsOf } from './scripts';
import { directoriesOf, type Service } from './services';
import { provides, VRRP } from './virtual-routers';

export interface ServiceState extends Availability {
  readonly service: Service;
  /** Null while it is up. */
  readonly problem: Problem | null;
  /** The machines within the clients' reach on which all of it runs. It can be up without one, if clients miss nothing. */
  readonly holders: readonly string[];
  /** If there is none: the first of its primitives that is missing. */
  readonly missing: string | null;
  /** How many files that its disks had confirmed are gone. */
  readonly lostFiles: number;
  readonly ledgers: readonly Ledger[];
}

/** A virtual IP. It is up while every service that clients use through it is. */
export interface AddressState extends Availability {
  readonly address: string;
  /** The service that has the address. */
  readonly owner: string;
  /** The running machines that have it. More than one is a conflict. */
  readonly holders: readonly string[];
  readonly answers: readonly (Answer & KnownEndpoint)[];
  readonly problem: Problem | null;
}

/**
 * What the judge sees of a cluster at one instant. Use it rather than Pacemaker's status to say whether a service
 * works, since a started resource may still serve no client.
 */
export interface Observation {
  readonly world: World;
  readonly services: readonly ServiceState[];
  /** Those that some machine outside the clusters can try. */
  readonly addresses: readonly AddressState[];
  readonly clusters: readonly KnownCluster[];
  readonly guests: readonly KnownGuest[];
  readonly kills: readonly Kill[];
}

export interface Options {
  /**
   * A resource that its node has forgotten, as after a cleanup, still counts as running. A trial must not assume that: it
   * would end while a node that has restarted Pacemaker has yet to act.
   */
  readonly awaitsProbes?: boolean;
  /** A service is down while a reservation refuses its writes, unless its clients only fetch pages. */
  readonly needsWrites?: boolean;
}

/**
 * Looks at a world, which it doesn't change. `before` is the observation of an earlier world of the same run: it tells
 * what clients have come to expect, and since when something is down.
 */
export function observe(world: World, before?: Observation, options: Options = {}): Observation {
  const kills = before ? nextKills(before.kills, before.world, world) : [];
  const isSameOutside = before !== undefined && looksSameOutside(before.world, world);
  if (isSameOutside && kills === before.kills && isClusterSame(before.world, world))
    return {
      world,
      services: before.services,
      addresses: before.addresses,
      clusters: before.clusters,
      guests: before.guests,
      kills,
    };
  const nodes = serversIn(world);
  const clusters = nextClusters(world, nodes, before?.clusters ?? []);
  const isSameConfiguration =
    clusters.length === before?.clusters.length &&
    clusters.every(({ configuration }, at) => configuration === before.clusters[at]?.configuration);
  const services = servicesIn(clusters);
  const guests = nextGuests(services, nodes, before?.guests ?? []);
  const entrances = clusters
    .flatMap(({ configuration }) => entrancesOf(configuration))
    .filter(({ owner }) => services.includes(owner))
    .concat(guests.flatMap(guestEntrances));
  const names = new Set(nodes.map(({ name }) => name));
  const isScript = (member: Primitive) => nodes.some((machine) => scriptOf(machine, member));
  const socketsOn = (machine: Machine, service: Service) => [
    ...socketsOf(machine, service),
    ...scriptSocketsOf(machine, service, services),
  ];
  const isRemembered = (answer: Answer) => {
    const then = before?.services.find(({ service }) => service.id === answer.service)?.service;
    const now = services.find(({ id }) => id === answer.service);
    return !(answer.expected ? isContentRedefined(then, now, isScript) : isRedefined(then, now));
  };
  const askAt = (entrance: Entrance, earlier: AddressState['answers']): AddressState['answers'] =>
    endpointsAt(world, entrance, names, earlier, socketsOn).map((endpoint) => {
      const last = earlier.find(({ service, port }) => service === endpoint.service && port === endpoint.port);
      const answer = ask(world, endpoint, services, last);
      return { ...answer, provenOn: answer.machine ?? endpoint.provenOn };
    });
  const asked = entrances.map((entrance) => {
    // Two services can be configured with one address, and each has its own answers there.
    const atAddress = before?.addresses.filter(({ address }) => address === entrance.address) ?? [];
    const earlier = atAddress.find(({ owner }) => owner === entrance.owner.id) ?? atAddress[0];
    const known = earlier?.answers ?? [];
    if (isSameOutside && isSameConfiguration) return { entrance, earlier, answers: known };
    return { entrance, earlier, answers: askAt(entrance, known.filter(isRemembered)) };
  });
  const unverified = asked.flatMap(({ entrance: { bound }, answers }) => {
    const onlyPings = answers.length > 0 && answers.every(({ port }) => port === null);
    return onlyPings && bound.some(({ primitives }) => primitives.some(isScript)) ? bound : [];
  });
  const doubtOf = (service: Service) => unverified.includes(service) && ({ isUnverified: true } as const);
  const reachable = nodes.filter((machine) => isWithinReach(world, machine, names));
  const states = services.map((service) => {
    const used = asked.flatMap(({ entrance, answers }) =>
      entrance.owner === service && !answers.some((answer) => answer.service === service.id)
        ? answers.map((answer) => ({ ...answer, port: null, problem: isReached(answer) ? null : answer.problem }))
        : answers.filter((answer) => answer.service === service.id),
    );
    const earlier = before?.services.find((state) => state.service.id === service.id);
    return { ...stateOf(world, service, used, reachable, { guests, kills }, earlier, options), ...doubtOf(service) };
  });
  const addresses = asked.flatMap(({ entrance: { address, owner }, earlier, answers }): AddressState[] => {
    if (answers.length === 0) return [];
    const used = [...answers.map(({ service }) => service), owner.id].flatMap((id) =>
      states.filter(({ service }) => service.id === id),
    );
    const [problem = null] = [...used, ...answers].flatMap((each) => each.problem ?? []);
    const holders = machinesWith(world, address).map(({ name }) => name);
    const availability = { ...nextAvailability(earlier, !problem, world.now), ...doubtOf(owner) };
    return [{ address, owner: owner.id, holders, answers, problem, ...availability }];
  });
  return { world, services: states, addresses, clusters, guests, kills };
}

/** An address that serves for another resource has done its part if packets arrive. */
const isReached = ({ problem }: Answer): boolean =>
  problem?.kind !== 'no-answer' || ['refused', 'prohibited', 'silent', 'closed'].includes(problem.how);

/** Sites that configure the same id share one service, which is disabled only if it is so at all of them. */
function servicesIn(clusters: readonly KnownCluster[]): Service[] {
  const services = new Map<string, Service>();
  for (const service of clusters.flatMap(({ configuration }) => configuration.services))
    if (services.get(service.id)?.isDisabled ?? true) services.set(service.id, service);
  return [...services.values()];
}

function stateOf(
  world: World,
  service: Service,
  answers: readonly Answer[],
  reachable: readonly Machine[],
  { guests, kills }: Pick<Observation, 'guests' | 'kills'>,
  before: ServiceState | undefined,
  { awaitsProbes, needsWrites }: Options,
): ServiceState {
  const missingOn = (machine: Machine) => {
    const isForgotten = (id: string) =>
      awaitsProbes &&
      before?.holders.includes(machine.name) &&
      before.service.primitives.some((each) => each.id === id) &&
      awaitsProbe(machine, id);
    const runs = (id: string) => roleOn(machine, id) || isForgotten(id);
    const isDead = (id: string) => kills.some((kill) => kill.machine === machine.name && kill.resource === id);
    const at = service.primitives.findIndex((each) =>
      each.class === VRRP ? !provides(machine, each) : !runs(each.id) || isDead(each.id),
    );
    const isPromoted = service.primitives.some(({ id }) => roleOn(machine, id) === 'promoted' || isForgotten(id));
    return at < 0 && service.kind === 'promotable' && !isPromoted ? 0 : at;
  };
  const running = reachable.filter((machine) => missingOn(machine) < 0);
  const missing =
    running.length > 0 ? null : (service.primitives[Math.max(0, ...reachable.map(missingOn))]?.id ?? null);
  const answering = answers.flatMap(({ machine }) => entryOf(world.machines, machine ?? '') ?? []);
  // What no request exercises must at least be running. A node outside the cluster can't tell, so its answer counts.
  const isExercised = service.kind !== 'promotable' && answers.some(({ port }) => port !== null);
  const isUntold =
    answering.length > 0 &&
    answering.every(({ pacemaker, corosync }) => !pacemaker || (!corosync && !pacemaker.remote));
  const serving = isExercised || isUntold ? answering : running;
  const isOnlyRead = answers.length > 0 && answers.every(({ seen }) => seen);
  const failures = serving.map((machine) => storageProblem(world, machine, service, needsWrites && !isOnlyRead));
  const [inGuest] = guests.flatMap((guest) => (guest.service === service && guestProblem(guest, reachable)) || []);
  const problem: Problem | null =
    (failures.includes(null) ? null : failures[0]) ??
    inGuest ??
    answers.find((answer) => answer.problem)?.problem ??
    (serving.length === 0 ? { kind: 'not-running', resource: missing ?? service.id } : null);
  const kept = isRedefined(before?.service, service) ? [] : (before?.ledgers ?? []);
  const server = serving[failures.indexOf(null)];
  const ledgers = server ? nextLedgers(server, service, kept) : kept;
  return {
    service,
    problem,
    holders: running.map(({ name }) => name),
    missing,
    lostFiles: ledgers.reduce((sum, { lost }) => sum + lost.length, 0),
    ledgers,
    ...nextAvailability(before, problem === null, world.now),
  };
}

function storageProblem(world: World, machine: Machine, service: Service, needsWrites = false): Problem | null {
  const place = { kind: 'storage', machine: machine.name } as const;
  const lost = directoriesOf(service).find((each) => isDiskLost(world, machine, each));
  if (lost !== undefined)
    return { ...place, directory: lost, ...(awaitsLocks(machine, lost) && { awaitsLocks: true }) };

  const refused = needsWrites && refusedDirectory(world, machine, service);
  return refused ? { ...place, directory: refused, isRefused: true } : null;
}

/** Whether any machine outside the clusters gets through to a node. A world without one has no clients to fail. */
function isWithinReach(world: World, { power, network }: Machine, nodes: ReadonlySet<string>): boolean {
  if (power !== 'running' && power !== 'stopping') return false;
  if (world.faults.length === 0 && network.nics.every(({ plugged }) => plugged)) return true;
  const clients = Object.values(world.machines).filter((each) => each.power === 'running' && !nodes.has(each.name));
  const addresses = network.nics.flatMap((nic) =>
    nic.name === 'lo' ? [] : nic.addresses.filter(({ secondary }) => !secondary).map(({ address }) => address),
  );
  const getsThrough = ({ name }: Machine) =>
    addresses.some((address) => reach(world, name, address).kind === 'connected');
  return clients.length === 0 || clients.some(getsThrough);
}

const VISIBLE = ['power', 'mounts', 'volumes', 'devices', 'iscsi', 'lio', 'drbd', 'nfsd', 'qemu'] as const;

/** Most instants change only logs and the daemons' own state, which no client sees. */
function looksSameOutside(before: World, after: World): boolean {
  if (before.faults !== after.faults || before.networks !== after.networks) return false;
  return changedMachines(before, after).every(({ old: then, now }) => {
    if (!then || VISIBLE.some((key) => then[key] !== now[key])) return false;
    if (!isSameNetwork(then.network, now.network)) return false;
    const isServerSame = ({ pid }: { pid: number }) => then.processes[pid] === now.processes[pid];
    if (then.processes !== now.processes && !now.network.sockets.every(isServerSame)) return false;
    return then.root === now.root || probedPaths().every((path) => peekInode(then, path) === peekInode(now, path));
  });
}

const configurationIn = ({ pacemaker }: Machine) => pacemaker?.cib && childNamed(pacemaker.cib, 'configuration');

/** A monitor that comes and goes, or a change of the CIB's status, tells the judge nothing. */
const isClusterSame = (before: World, after: World): boolean =>
  changedMachines(before, after).every(({ old: then, now }) => {
    if (then?.pacemaker === now.pacemaker) return true;
    if (!then || configurationIn(then) !== configurationIn(now)) return false;
    return haveSameRoles(then.pacemaker?.executor, now.pacemaker?.executor);
  });

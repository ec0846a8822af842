/** At which addresses and ports a client looks for each service. */

import { weakMemoize } from '../../kernel/memoize';
import { guestAt } from '../../network/guests';
import { connect, holdersOf } from '../../network/reach';
import { routeTo } from '../../network/routes';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { isKeptWith, placeOf } from './colocations';
import { defaultPortOf, socketsOf } from './listeners';
import type { Answer, Endpoint } from './request';
import { addressesOf, type Configuration, type Service } from './services';

/** A virtual IP, and the services that clients may use through it. */
export interface Entrance {
  readonly address: string;
  readonly owner: Service;
  /** The owner comes first. */
  readonly services: readonly Service[];
  /** Those of them that have no other address, and so must answer here. Then what is disabled, which clients miss. */
  readonly bound: readonly Service[];
}

/**
 * A server without an address of its own is used through the one that it is colocated with. If there is none, it is
 * taken to be meant for an address that has nothing else to do, since that is what its clients would try.
 */
export const entrancesOf = weakMemoize((configuration: Configuration): readonly Entrance[] => {
  const { services, colocations } = configuration;
  const isBeside = (owner: Service, other: Service) => isKeptWith(colocations, placeOf(owner), other.id);
  const isBooth = ({ primitives }: Service) => primitives.some(({ type }) => type === 'booth-site');
  const owners = services.filter((service) => addressesOf(service).length > 0 && !isBooth(service));
  const others = services.filter((service) => addressesOf(service).length === 0 && !service.isDisabled);
  const loose = others.filter((service) => !owners.some((owner) => isBeside(owner, service)));
  const isIdle = (owner: Service) =>
    defaultPortOf(owner) === undefined &&
    !others.some((other) => isBeside(owner, other) && defaultPortOf(other) !== undefined);
  const idle = owners.filter(isIdle);
  return owners.flatMap((owner) => {
    const beside = [owner, ...others.filter((other) => isBeside(owner, other))];
    const services = idle.includes(owner) ? [...beside, ...loose] : beside;
    const bound = idle.length === 1 ? services : beside;
    const disabled = [
      ...bound.flatMap((each) => each.disabled.map((member) => ({ ...each, id: member.id, primitives: [member] }))),
      ...configuration.services.filter((other) => other.isDisabled && isBeside(owner, other)),
    ];
    return addressesOf(owner).map((address) => ({ address, owner, services, bound: [...bound, ...disabled] }));
  });
});

export const machinesWith = (world: World, address: string): Machine[] => [
  ...new Set(
    Object.values(world.networks).flatMap((network) =>
      holdersOf(world, network, address).map(({ machine }) => machine),
    ),
  ),
];

/** Machines outside every cluster that are on the address's network. The hypervisor comes first, as it rarely fails. */
export function clientsFor(world: World, address: string, nodes: ReadonlySet<string>): string[] {
  return Object.values(world.machines)
    .filter(({ name, power }) => power === 'running' && !nodes.has(name))
    .filter((machine) => routeTo(world, machine, address)?.gateway === null)
    .sort((a, b) => Number(b.kind === 'hypervisor') - Number(a.kind === 'hypervisor'))
    .map(({ name }) => name);
}

/** An endpoint stays once it has answered, so that its loss is an outage. */
export type KnownEndpoint = Endpoint & { readonly provenOn?: string };

/** The endpoints of one address: those that have answered, or else the one that should. None if there is no client. */
export function endpointsAt(
  world: World,
  { address, owner, services, bound }: Entrance,
  nodes: ReadonlySet<string>,
  before: readonly (Answer & KnownEndpoint)[],
  socketsOn = socketsOf,
): KnownEndpoint[] {
  const clients = clientsFor(world, address, nodes);
  const [first] = clients;
  if (first === undefined) return [];
  const holders = machinesWith(world, address);
  const portsOf = (service: Service) => [
    ...new Set(
      holders
        .flatMap((machine) => guestAt(machine, address)?.sockets ?? socketsOn(machine, service))
        .map(({ port }) => port),
    ),
  ];
  const endpoints = services.flatMap((service): KnownEndpoint[] => {
    const listening = portsOf(service);
    // A server that comes back on other ports of the same node was reconfigured. On another node, it differs there.
    const isRetired = ({ port, provenOn }: KnownEndpoint) =>
      listening.length > 0 &&
      !listening.includes(port ?? 0) &&
      holders.every(({ name }) => name === provenOn) &&
      listening.some((other) => !before.some((each) => each.port === other));
    const kept = before
      .filter((each) => each.service === service.id && each.port !== null && each.provenOn && !isRetired(each))
      .map((each) => (clients.includes(each.client) ? each : { ...each, client: first }));
    const opened = listening.flatMap((port) => {
      if (kept.some((each) => each.port === port)) return [];
      const client = clients.find((name) => connect(world, name, address, port, 'tcp').kind === 'connected');
      return client === undefined ? [] : { service: service.id, client, address, port };
    });
    return [...kept, ...opened];
  });
  if (endpoints.length > 0) return endpoints;
  // A closed port beside an open one is for local use. If none is open, that is the fault.
  // A rehearsal's stand-ins open none.
  for (const service of world.rehearsal ? [] : bound) {
    const [usual, listening] = [defaultPortOf(service), portsOf(service)];
    const port = listening.find((each) => each === usual) ?? listening[0] ?? usual;
    if (port !== undefined) return [{ service: service.id, client: first, address, port }];
  }
  return [{ service: owner.id, client: first, address, port: null }];
}

/** What a shop's faults are aimed at. */

import type { Needs } from '../../../analysis/shop/needs';
import { entryOf } from '../../../kernel/records';
import { routeTo } from '../../../network/routes';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

/** A shop at rest, with its customers. */
export interface OpenShop {
  readonly world: World;
  readonly needs: Needs;
}

export interface Targets extends OpenShop {
  readonly machines: readonly Machine[];
}

const distinct = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];

const machinesNamed = ({ machines }: World, names: readonly string[]): Machine[] =>
  distinct(names).flatMap((name) => entryOf(machines, name) ?? []);

/** The machines that an order passes through. The others only keep a copy, or stand by. */
export function activeMachines({ front, servers, links }: Needs): string[] {
  const reached = links.flatMap(({ purpose, to }) => (purpose === 'replication' ? [] : to));
  return distinct([...front, ...servers.map(({ machine }) => machine), ...reached]);
}

const heartbeatsOf = ({ corosync }: Machine) => Object.values(corosync?.links ?? {}).flatMap(Object.values);

/** No order shows that a machine is needed for quorum, or has to be fenced before the shop may go on. */
export function clusterPeers(world: World, machine: Machine): Machine[] {
  const addresses = heartbeatsOf(machine).map(({ remoteAddress }) => remoteAddress);
  return Object.values(world.machines).filter((other) =>
    heartbeatsOf(other).some(({ localAddress }) => addresses.includes(localAddress)),
  );
}

/** The serving machines come first, since they are the likeliest to break a promise. */
export function allTargets(shop: OpenShop): Targets {
  const { world, needs } = shop;
  const needed = machinesNamed(world, [...activeMachines(needs), ...needs.machines]);
  return { ...shop, machines: distinct([...needed, ...needed.flatMap((machine) => clusterPeers(world, machine))]) };
}

export const targetsNamed = (shop: OpenShop, names: readonly string[]): Targets => ({
  ...shop,
  machines: machinesNamed(shop.world, names),
});

/** The machines that have taken something over since `before`, even if they had another part in an order then. */
export function newMachines({ needs }: OpenShop, { needs: before }: OpenShop): string[] {
  const hasNewRole = (name: string) =>
    needs.servers.some(
      ({ machine, role }) =>
        machine === name && !before.servers.some((old) => old.machine === name && old.role === role),
    );

  return activeMachines(needs).filter((name) => !activeMachines(before).includes(name) || hasNewRole(name));
}

/** The networks that carry a machine's requests, storage, replication or heartbeats. */
export function networksOf({ world, needs }: OpenShop, machine: Machine): string[] {
  const links = needs.links.filter(({ from, to }) => from === machine.name || to === machine.name);
  const rings = heartbeatsOf(machine).flatMap(
    ({ remoteAddress }) => routeTo(world, machine, remoteAddress)?.nic.network ?? [],
  );
  return distinct([...links.map(({ network }) => network), ...rings]);
}

/** A machine's cards on a network. A bond or bridge has no cable of its own. */
export const cardsOn = (machine: Machine, network: string): string[] =>
  machine.network.nics.filter((nic) => nic.network === network && !nic.kind && nic.plugged).map(({ name }) => name);

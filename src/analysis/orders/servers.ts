/** On which nodes customers can reach a service's data. */
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import { isKeptWith, placeOf } from '../judge/colocations';
import { defaultPort, defaultPortOf } from '../judge/listeners';
import type { Observation, ServiceState } from '../judge/observe';
import { addressesOf, directoriesOf, type Service } from '../judge/services';

export const addressOf = ({ addresses }: Observation, id: string) =>
  addresses.find(({ owner, answers }) => owner === id || answers.some(({ service }) => service === id));

const hasServer = (service: Service) =>
  defaultPortOf(service) !== undefined || service.disabled.some(({ type }) => defaultPort(type));

/**
 * The servers and addresses outside the data's group that customers go through: those that are colocated with it. If no
 * server is, then those without storage of their own, as the judge also takes a loose server to be meant for an idle address.
 */
function frontsOf({ services, clusters }: Observation, data: Service): ServiceState[] {
  const cluster = clusters.find(({ configuration }) => configuration.services.includes(data))?.configuration;
  if (!cluster) return [];

  const isBeside = (one: Service, other: Service) => isKeptWith(cluster.colocations, placeOf(one), placeOf(other));
  const isTied = (one: Service, other: Service) => isBeside(one, other) || isBeside(other, one);

  const others = services.filter(({ service }) => service !== data && cluster.services.includes(service));
  const tied = others.filter(({ service }) => isTied(service, data) && (hasServer(service) || addressesOf(service)[0]));
  if (hasServer(data) || tied.some(({ service }) => hasServer(service))) return tied;

  const hasStorage = (server: Service) =>
    others.some(({ service }) => directoriesOf(service).length > 0 && isTied(server, service));
  return [...tied, ...others.filter(({ service }) => hasServer(service) && !hasStorage(service))];
}

/** The judge's one client reaches only one side of a split, so its verdict doesn't speak for the other. */
function nodesServing(observation: Observation, state: ServiceState): string[] {
  // The judge excuses a server or an address that was disabled on purpose, but customers still need it.
  if (state.service.disabled.some(({ type, address }) => address || defaultPort(type))) return [];

  const address = addressOf(observation, state.service.id);
  const holders = state.holders.filter((name) => !address || address.holders.includes(name));
  if (!state.isUp && holders.length < 2 && (address?.holders.length ?? 0) < 2) return [];

  const answering = state.isUp ? (address?.answers.flatMap(({ machine }) => machine ?? []) ?? []) : [];
  return [...new Set([...holders, ...answering])];
}

export function serversOf(observation: Observation, id: string): Machine[] {
  const state = observation.services.find(({ service }) => service.id === id);
  if (!state) return [];

  const fronts = frontsOf(observation, state.service).map((front) => nodesServing(observation, front));
  return nodesServing(observation, state)
    .filter((name) => fronts.every((nodes) => nodes.includes(name)))
    .flatMap((name) => entryOf(observation.world.machines, name) ?? []);
}

import { findResources } from '../../../analysis/facts/primitives';
import { isKeptWith, placeOf } from '../../../analysis/judge/colocations';
import { addressesOf, directoriesOf, type Service } from '../../../analysis/judge/services';
import { VRRP } from '../../../analysis/judge/virtual-routers';
import type { Baseline } from '../../../analysis/stress/baseline';
import type { LabPromise } from '../../format/model';

/** The services that a resource belongs to, or that clients use through a virtual IP. Then the mounts colocated with them. */
export function servicesNamed(
  { world, topology, endpoints, observation }: Baseline,
  selector: string | undefined,
): Service[] {
  if (selector === undefined) return [];
  const ids = [
    ...endpoints.filter(({ address }) => address === selector).map(({ service }) => service),
    ...(findResources(world, selector)?.primitives.map(({ id, parents }) => parents[0] ?? id) ?? []),
  ];
  const named = topology.services.filter(
    (service) => ids.includes(service.id) || addressesOf(service).includes(selector),
  );

  const isBeside = ({ id }: Service) =>
    observation.clusters.some(({ configuration }) =>
      named.some((each) => isKeptWith(configuration.colocations, placeOf(each), id)),
    );
  const mounts = topology.services.filter((service) => directoriesOf(service).length > 0 && isBeside(service));
  return [...new Set([...named, ...mounts])];
}

export const selectorsOf = ({ served, oneHolder, keepsWrites }: LabPromise): string[] =>
  [served, oneHolder, keepsWrites].filter((selector) => selector !== undefined);

/** The services that a promise names or, if it names none, all. */
export function servicesOf(promise: LabPromise, baseline: Baseline): readonly Service[] {
  const named = selectorsOf(promise).flatMap((selector) => servicesNamed(baseline, selector));
  return named.length > 0 ? [...new Set(named)] : baseline.topology.services;
}

export const isVirtualRouter = ({ primitives }: Service): boolean => primitives.some((each) => each.class === VRRP);

/** The service whose place gives the nodes their roles. An address follows a promoted instance, so that comes first. */
export const leaderOf = (services: readonly Service[]): Service | undefined =>
  services.find(({ kind }) => kind === 'promotable') ?? services.find(({ kind }) => kind === 'single');

export const holdersOf = ({ observation }: Baseline, wanted: Service | undefined): readonly string[] =>
  observation.services.find(({ service }) => service.id === wanted?.id)?.holders ?? [];

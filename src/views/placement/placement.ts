import type { PlacementPart } from '../../course/placement-parts';
import { releaseOf } from '../../pacemaker/release/profile';
import { runScheduler, type SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import type { Resource } from '../../pacemaker/scheduler/model/resource';
import { activeNodes, primitivesOf } from '../../pacemaker/scheduler/model/tree';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import type { MachineView } from '../cluster-view';
import { machineNamed } from '../fence-view';
import { isDisabled, leadingCibs } from '../resources';
import { colocationArrows, constraintArrows, orderArrows } from './arrows';
import { isPing, nodesOf } from './nodes';
import type { PlacementView } from './placement-view';
import { rankingOf } from './ranking';

/** Per CIB, which is immutable and outlasts most views. */
const results = new WeakMap<Element, SchedulerResult>();

function scheduled(world: World, cib: Element): SchedulerResult {
  const known = results.get(cib);
  if (known) return known;

  const result = runScheduler(cib, world.epoch + world.now, { isDaemon: true, release: releaseOf(world) });
  results.set(cib, result);
  return result;
}

const servicesOf = ({ resources }: Cluster): Resource[] =>
  resources.filter((each) => !each.orphan && !isPing(each) && !primitivesOf(each)[0]?.isFenceDevice);

/**
 * The scores of a colocation's primary decide for both resources. Where the colocation itself is drawn, the bars stay
 * with the first service, whichever way its arrow points.
 */
function rankedService(cluster: Cluster, services: readonly Resource[], parts: readonly PlacementPart[]) {
  const isDependent = (service: Resource) =>
    cluster.constraints.colocations.some(({ dependent }) => dependent.top === service);

  return parts.includes('colocation') ? services[0] : (services.find((each) => !isDependent(each)) ?? services[0]);
}

/** Asks the scheduler of the leading partition for its reasons. Undefined while no cluster runs. */
export function placementOf(
  world: World,
  machines: Readonly<Record<string, MachineView>>,
  parts: readonly PlacementPart[],
): PlacementView | undefined {
  const [cib] = leadingCibs(world, machines);
  if (!cib) return undefined;

  const result = scheduled(world, cib);
  const { cluster } = result;
  const services = servicesOf(cluster);
  const ranked = parts.includes('scores') ? rankedService(cluster, services, parts) : undefined;
  const machineOf = (node: string) => machineNamed(world, node);

  return {
    parts,
    services: services.map((each) => ({ id: each.id, machines: activeNodes(each).map(({ name }) => machineOf(name)) })),
    disabled: services.flatMap(primitivesOf).flatMap((each) => (isDisabled(each) ? each.id : [])),
    nodes: nodesOf(world, result, services, parts),
    arrows: [
      ...(parts.includes('colocation') ? colocationArrows(cluster) : []),
      ...(parts.includes('order') ? orderArrows(cluster) : []),
      ...(parts.includes('constraints') ? constraintArrows(cluster) : []),
    ],
    ranking: ranked && rankingOf(result, ranked, machineOf),
  };
}

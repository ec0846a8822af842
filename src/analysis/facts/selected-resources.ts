import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import type { Cluster } from './clusters';
import { findResources, type Primitive } from './primitives';
import { type ResourceFacts, resourceFacts } from './resources';

/** A primitive that a selector found. */
export interface SelectedResource
  extends ResourceFacts,
    Pick<Primitive, 'id' | 'parents' | 'parameters' | 'operations'> {
  /** The machines of the online full members where it has finished starting, those where it is promoted first. */
  readonly machines: readonly string[];
}

export function selectedResources(world: World, selector: string): SelectedResource[] {
  const { cluster, primitives = [] } = findResources(world, selector) ?? {};
  if (!cluster) return [];
  const all = resourceFacts(cluster.cib, world.epoch + world.now);
  return primitives.flatMap(({ id, parents, parameters, operations }) => {
    const facts = entryOf(all, id);
    if (!facts) return [];
    const machines = machinesOf(cluster, [...new Set([...facts.promoted, ...facts.running])]).filter(
      (name) => !isStarting(world, name, id),
    );
    return { ...facts, id, parents, parameters, operations, machines };
  });
}

/** The CIB counts a resource as active from the moment that its start begins. */
const isStarting = (world: World, machine: string, id: string): boolean =>
  entryOf(world.machines, machine)?.pacemaker?.executor.running.some(
    ({ resource, operation }) => operation === 'start' && resource.replace(/:\d+$/, '') === id,
  ) === true;

/** A node that has just lost its power is still online in the CIB. */
const machinesOf = ({ nodes }: Cluster, names: readonly string[]): string[] =>
  names
    .flatMap((name) => nodes.filter((node) => node.name === name && node.online))
    .flatMap(({ machine }) => (machine.power === 'running' ? machine.name : []));

/** The machine that runs a resource. */
export const machineRunning = (world: World, selector: string): string | undefined =>
  selectedResources(world, selector)[0]?.machines[0];

/** The first online machine of the resource's cluster that isn't `machineRunning`. */
export function spareMachine(world: World, selector: string): string | undefined {
  const { cluster } = findResources(world, selector) ?? {};
  const online = cluster ? machinesOf(cluster, cluster.nodes.map(({ name }) => name).sort()) : [];
  return online.find((name) => name !== machineRunning(world, selector));
}

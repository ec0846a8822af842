import { mapValues } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';

function withTopology(cib: Element, topology: Element): Element {
  const replaceIn = (configuration: Element): Element => ({
    ...configuration,
    children: [...configuration.children.filter(({ name }) => name !== topology.name), topology],
  });

  return { ...cib, children: cib.children.map((each) => (each.name === 'configuration' ? replaceIn(each) : each)) };
}

/** A copy of the world in which the fencers have only these devices for the node `target`, as its one level. */
export function withOnlyLevel(world: World, target: string, devices: readonly string[]): World {
  const attributes = { id: 'only-level', target, index: '1', devices: devices.join(',') };
  const level = { name: 'fencing-level', attributes, children: [] };
  const topology = { name: 'fencing-topology', attributes: {}, children: [level] };

  const restrict = (machine: Machine): Machine => {
    const { pacemaker } = machine;
    if (!pacemaker?.cib) return machine;

    const fencer = pacemaker.fencer && { ...pacemaker.fencer, levels: undefined };
    return { ...machine, pacemaker: { ...pacemaker, fencer, cib: withTopology(pacemaker.cib, topology) } };
  };
  return { ...world, machines: mapValues(world.machines, restrict) };
}

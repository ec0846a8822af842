import { TOPOLOGY, unknown } from '../mistakes';
import type { Problem } from '../problem';
import type { LabFile, TopologyFile } from '../schema';
import type { Path, Source } from './source';

const FIRST_NUMBER = 11;

/** A topology with its defaults filled in. */
export function completed({
  networks = [{ name: 'internal', subnet: '192.168.90.0/24' }],
  machines,
  disks = [],
}: TopologyFile) {
  const all = networks.map(({ name }) => name);
  return {
    networks,
    machines: machines.map((machine, at) => ({ networks: all, number: FIRST_NUMBER + at, ...machine })),
    disks,
  };
}

/** What keeps a declared topology from being built. */
export function topologyProblems({ topology, world, after }: LabFile, source: Source): Problem[] {
  if (!topology) return [];
  if (after !== undefined || (world !== 'bare' && world !== 'ready'))
    return [source.problem([after === undefined ? 'world' : 'after'], TOPOLOGY.base())];
  const { networks, machines, disks } = completed(topology);
  const taken = (values: readonly (string | number)[], reserved: readonly string[], place: (at: number) => Path) =>
    values.flatMap((value, at) =>
      values.indexOf(value) < at || reserved.includes(String(value))
        ? source.problem(['topology', ...place(at)], TOPOLOGY.taken(String(value)))
        : [],
    );
  const references = (thing: 'machine' | 'network', names: readonly string[], known: readonly string[], path: Path) => [
    ...names.flatMap((name, at) =>
      known.includes(name) ? [] : source.problem(['topology', ...path, at], unknown(thing, name, known)),
    ),
    ...taken(names, [], (at) => [...path, at]),
  ];
  const networkNames = networks.map(({ name }) => name);
  const machineNames = machines.map(({ name }) => name);
  const subnets = networks.map(({ subnet }) => subnet);
  const numbers = machines.map(({ number }) => number);
  return [
    ...taken(networkNames, ['default'], (at) => ['networks', at, 'name']),
    ...taken(subnets, ['192.168.122.0/24', '127.0.0.0/24'], (at) => ['networks', at, 'subnet']),
    ...taken(machineNames, ['host', 'localhost', 'constructor'], (at) => ['machines', at, 'name']),
    ...taken(numbers, [], (at) => ['machines', at, 'number']),
    ...topology.machines.flatMap(({ networks: own = [] }, at) =>
      references('network', own, networkNames, ['machines', at, 'networks']),
    ),
    ...disks.flatMap((disk, at) => references('machine', disk.machines, machineNames, ['disks', at, 'machines'])),
  ];
}

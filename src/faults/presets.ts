import { seedRandom } from '../kernel/random';
import type { World } from '../world/world';
import type { Fault, FaultOf, PresetName } from './fault';
import { clusterNetworks, nodesOf } from './scene';

/** The machines and networks that a preset acts on. */
interface Targets {
  readonly machine: string;
  /** A second node, for presets that need two. */
  readonly other: string;
  readonly nodes: readonly string[];
  /** The networks that corosync uses. Others are left intact, since fence devices may depend on them. */
  readonly networks: readonly string[];
  /** A seeded choice from 0 to `count - 1`. */
  choose(count: number): number;
}

const isolate = ({ networks, machine }: Targets): Fault[] =>
  networks.map((network) => ({ kind: 'split', network, island: [machine] }));

const presets: Readonly<Record<PresetName, (targets: Targets) => Fault[]>> = {
  isolate,
  halves: ({ networks, nodes }) =>
    networks.map((network) => ({ kind: 'split', network, island: nodes.slice(0, Math.ceil(nodes.length / 2)) })),
  /** The machine receives packets, but those it sends are lost. */
  'one-way': ({ networks, machine }) =>
    networks.map((network) => ({ kind: 'link', network, from: machine, oneWay: true, cut: true })),
  /** The outages are long enough to lose the token occasionally, but too short for some checks to notice. */
  flapping: ({ networks, machine }) =>
    networks.map((network) => ({ kind: 'link', network, from: machine, flap: { down: 4, up: 10 } })),
  /** Cuts only the link between two nodes, so that each may try to fence the other. */
  'fence-race': ({ networks, machine, other }) =>
    networks.map((network) => ({ kind: 'link', network, from: machine, to: other, cut: true })),
  'slow-disk': ({ machine }) => [{ kind: 'disk', machine, action: 'slow' }],
  random: (targets) => {
    const choices = [...RANDOM_EXTRAS, ...NAMED.map((name) => presets[name])];
    return (choices[targets.choose(choices.length)] as (targets: Targets) => Fault[])(targets);
  },
};

const NAMED = ['isolate', 'halves', 'one-way', 'flapping', 'fence-race', 'slow-disk'] as const;

/** Further faults that `random` can pick. */
const RANDOM_EXTRAS: readonly ((targets: Targets) => Fault[])[] = [
  ({ machine }) => [{ kind: 'power', machine, action: 'off' }],
  ({ machine }) => [{ kind: 'power', machine, action: 'crash' }],
  ({ machine }) => [{ kind: 'power', machine, action: 'freeze' }],
  ({ machine }) => [{ kind: 'process', machine, name: 'corosync', action: 'kill' }],
  ({ machine }) => [{ kind: 'process', machine, name: 'corosync', action: 'stop' }],
  ({ machine }) => [{ kind: 'process', machine, name: 'pacemaker-controld', action: 'kill' }],
  ({ machine }) => [{ kind: 'disk', machine, action: 'fill' }],
  ({ networks, machine }) => networks.map((network) => ({ kind: 'link', network, from: machine, loss: 50 })),
  (targets) => [{ kind: 'fence', machine: targets.machine, state: 'fails' }, ...isolate(targets)],
];

/** Expands a preset into faults for the current world. */
export function expandPreset(world: World, { preset, machine, seed = 0 }: FaultOf<'preset'>): Fault[] {
  const nodes = nodesOf(world, machine);
  const [first, second] = seedRandom(seed);
  const target = machine ?? (preset === 'random' ? nodes[first % nodes.length] : nodes[0]);
  if (target === undefined) return [];
  const other = nodes.find((name) => name !== target) ?? target;
  return presets[preset]({
    machine: target,
    other,
    nodes,
    networks: clusterNetworks(world),
    choose: (count) => second % count,
  });
}

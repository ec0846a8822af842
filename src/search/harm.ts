/** The promises that a cluster makes, and which of them one world breaks. */
import { roleOn } from '../analysis/judge/roles';
import type { Baseline } from '../analysis/stress/baseline';
import { machinesOf } from '../analysis/stress/topology';
import type { Danger } from '../world/danger';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';

export type Harm =
  | { readonly kind: 'lost-writes'; readonly service: string; readonly lost: number; readonly written: number }
  /** `what` is the disk of a non-cluster file system, a resource or a ticket. */
  | {
      readonly kind: 'two-writers' | 'promoted-twice' | 'active-twice';
      readonly what: string;
      readonly machines: readonly string[];
    }
  /** At one instant, every node has been fenced or has left. */
  | { readonly kind: 'no-node-left' }
  | { readonly kind: 'stays-down'; readonly service: string };

/** Enough faults excuse an outage. Nothing excuses the other kinds. */
export const isOutage = ({ kind }: Pick<Harm, 'kind'>): boolean => kind === 'no-node-left' || kind === 'stays-down';

/** What shows at one instant. Lost writes and lasting outages take a run to see. */
export function harmsIn(baseline: Baseline, world: World): Harm[] {
  const nodes = machinesOf(baseline.topology, world);
  const harms = (world.watch?.standing ?? []).flatMap((danger) => doubleOf(danger, baseline, nodes));
  for (const { id: what, kind, primitives } of baseline.topology.services) {
    if (kind !== 'promotable') continue;
    const isPromoted = (machine: Machine) => primitives.some(({ id }) => roleOn(machine, id) === 'promoted');
    const machines = nodes.filter((each) => isPromoted(each) && !isOffDisks(each, baseline, nodes));
    if (
      machines.length > 1 &&
      machines.length > machinesOf(baseline.topology, baseline.world).filter(isPromoted).length
    )
      harms.push({ kind: 'promoted-twice', what, machines: machines.map(({ name }) => name) });
  }
  if (!nodes.some(({ pacemaker }) => pacemaker && !pacemaker.remote)) harms.push({ kind: 'no-node-left' });
  return harms;
}

function doubleOf({ kind, what, machines }: Danger, baseline: Baseline, nodes: readonly Machine[]): Harm[] {
  if (kind === 'two-partitions') return [];
  if (kind === 'mounted-twice') return [{ kind: 'two-writers', what, machines }];
  const harmless = nodes.filter((each) => machines.includes(each.name) && isOffDisks(each, baseline, nodes));
  return machines.length - harmless.length > 1 ? [{ kind: 'active-twice', what, machines }] : [];
}

/** Fencing by reservation leaves a node running on purpose. It promises only that the node can't write. */
function isOffDisks({ name, sbd }: Machine, { topology }: Baseline, nodes: readonly Machine[]): boolean {
  if (!topology.fencesByDisk || sbd) return false;
  const node = topology.nodes.find(({ machine }) => machine === name)?.name;
  const [last] = nodes
    .flatMap(({ pacemaker }) => pacemaker?.fencing ?? [])
    .filter(({ target, state }) => target === node && state === 'success')
    .sort((a, b) => b.completedAt - a.completedAt);
  return last !== undefined && last.action !== 'on';
}

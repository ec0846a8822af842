import { canDeliver } from '../corosync/links';
import { liveDaemons } from '../corosync/nodes';
import { entryOf } from '../kernel/records';
import type { World } from '../world/world';
import type { MachineView } from './cluster-view';
import { machineNamed } from './fence-view';
import type { RingView } from './mechanism-view';

/** The rings that the running corosync daemons believe they are in, and where each has lost its token. */
export function ringsOf(world: World, machines: Readonly<Record<string, MachineView>>): RingView[] {
  const daemons = new Map(liveDaemons(world).map((daemon) => [daemon.name, daemon]));
  const rings = new Map<string, RingView>();
  for (const { name, corosync } of daemons.values()) {
    const cluster = entryOf(machines, name)?.cluster;
    if (!cluster) continue;
    // A member that is down is listed by its node name.
    const members = cluster.members.map((each) => (Object.hasOwn(machines, each) ? each : machineNamed(world, each)));
    const hops = members.map((from, at) => ({ from, to: members[(at + 1) % members.length] ?? from }));
    const broken = hops.find((hop) => {
      const [from, to] = [daemons.get(hop.from), daemons.get(hop.to)];
      return from && from !== to && (!to || !canDeliver(from, to));
    });
    const circulates = corosync.totem.state === 'operational' && corosync.totem.tokenMissingSince === null;
    // Nodes that are forming a new ring for another reason have no token at all.
    if (circulates || broken) rings.set(members.join(), { members, lostAt: circulates ? null : (broken ?? null) });
  }
  return [...rings.values()];
}

import { schedule } from '../kernel/events';
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { CorosyncState, RingId } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { configuredName } from './nodes';

/** A node in the current corosync membership. */
export interface Member {
  nodeId: number;
  /** The node's name in the nodelist, or its first address if it has no name. */
  name: string;
  /** Name of the simulated machine that the node runs on. */
  machine: string;
}

/** The membership as seen by a client of the local corosync, such as Pacemaker. */
export interface LocalMembership {
  /** The ring id as tools print it, e.g. `1.1d`. */
  ringId: string;
  quorate: boolean;
  /** The members in ascending order of node id, including the local node. */
  members: Member[];
  /** All configured nodes, in nodelist order. */
  nodelist: { nodeId: number; name: string }[];
  localNodeId: number;
}

/** A notification from corosync to its local clients. */
export type MembershipChange =
  /** The services have synchronized on a new ring. A node that is back before it was missed has both left and joined. */
  | { kind: 'membership'; ringId: string; members: Member[]; joined: number[]; left: number[]; quorate: boolean }
  /** Quorum changed without a change of the membership. */
  | { kind: 'quorum'; quorate: boolean }
  /** Tells corosync-qdevice that a new ring has formed, and that service synchronization is waiting for its poll. */
  | { kind: 'device-asked'; ring: RingId; members: number[] }
  /** A node announced its shutdown. A membership without it follows a few ms later. */
  | { kind: 'leaving'; nodeId: number }
  /** The local corosync has exited, so its clients lose their connections. */
  | { kind: 'ended' };

declare module '../kernel/events' {
  interface EventMap {
    'corosync.announce': { machine: string; change: MembershipChange };
  }
}

/** Notifies corosync's local clients at the current simulated time, after the current event has been handled. */
export function announce(world: World, machine: Machine, change: MembershipChange): void {
  schedule(world, 0, 'corosync.announce', { machine: machine.name, change }, { machine: machine.name });
}

/** Formats a ring id as `LOWEST_NODE_ID.SEQUENCE` in hexadecimal, as all tools print it. */
export function ringText(ring: RingId): string {
  return `${ring.representative.toString(16)}.${ring.sequence.toString(16)}`;
}

/** The membership as local clients see it; null while the daemon doesn't answer. */
export function localMembership(world: World, machineName: string): LocalMembership | null {
  const corosync = plain(world.machines[machineName]?.corosync);
  if (!corosync || corosync.quorum.members.length === 0) return null;

  const members = membersOf(world, corosync, machineName);
  return {
    ringId: ringText(corosync.quorum.ring),
    quorate: corosync.quorum.quorate,
    members,
    nodelist: corosync.settings.nodes.flatMap((node) => {
      const name = configuredName(node) ?? members.find(({ nodeId }) => nodeId === node.nodeId)?.name;
      return name === undefined ? [] : { nodeId: node.nodeId, name };
    }),
    localNodeId: corosync.nodeId,
  };
}

/** Returns the members of the last ring on which the daemon's services synchronized. */
export function membersOf(world: World, of: CorosyncState, machineName: string): Member[] {
  const corosync = plain(of);
  const nodes = new Map(corosync.settings.nodes.toReversed().map((node) => [node.nodeId, node]));
  return corosync.quorum.members.map((nodeId) => {
    const node = nodes.get(nodeId);
    const machine = nodeId === corosync.nodeId ? machineName : (corosync.known[nodeId]?.machine ?? '');
    const name = node && (configuredName(node) ?? ownName(world, machine));
    return { nodeId, name: name ?? String(nodeId), machine };
  });
}

/** A running Pacemaker keeps the name that it started with. */
function ownName(world: World, machineName: string): string | undefined {
  const machine = entryOf(world.machines, machineName);
  return machine?.pacemaker?.nodeName ?? machine?.hostname;
}

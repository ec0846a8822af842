/** What happens to nodes and to quorum from one input to the next. */

import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import type { Node } from '../../pacemaker/scheduler/model/resource';
import { descendant } from '../../xml/walk';
import type { NodeEvent, QuorumEvent } from './events';

type NodeState = Pick<Node, 'standby' | 'maintenance' | 'shuttingDown'> & {
  readonly isUp: boolean;
  /** It is in corosync's membership, though perhaps without its controller. */
  readonly isMember: boolean;
};

export interface Membership {
  readonly time: number;
  readonly nodes: ReadonlyMap<string, NodeState>;
  readonly dc: string | null;
  readonly isQuorate: boolean;
  /** Fencing is enabled and has a device. */
  readonly canFence: boolean;
}

/** The nodes of bundles come and go with their containers, which the story tells of as resources. */
const ownNodes = ({ nodes }: Cluster) => nodes.filter(({ implied }) => !implied);

export function membershipOf(cluster: Cluster, time: number): Membership {
  const recorded = descendant(cluster.cib, 'status')?.children ?? [];
  const members = new Set(
    recorded.filter(({ attributes }) => attributes.in_ccm === 'true').map(({ attributes }) => attributes.uname),
  );
  const states = ownNodes(cluster).map(
    ({ name, kind, online, standby, maintenance, shuttingDown }): [string, NodeState] => {
      const isMember = online || (kind === 'cluster' && members.has(name));
      return [
        name,
        { isUp: online, isMember, standby: standby === 'pending' ? null : standby, maintenance, shuttingDown },
      ];
    },
  );
  return {
    time,
    nodes: new Map(states),
    dc: cluster.dc?.name ?? null,
    isQuorate: cluster.hasQuorum,
    canFence: cluster.options.stonithEnabled && cluster.hasFenceDevice,
  };
}

function changesOf(node: Node, now: NodeState, was: NodeState | undefined, hasQuorum: boolean): NodeEvent['change'][] {
  const changes: NodeEvent['change'][] = [];
  const isLost = !now.isMember && !node.shuttingDown && (node.unclean !== null || node.expectedUp);
  // A DC that has just started alone has not lost the others, whatever it knew before.
  const isUnseen = node.unclean?.kind === 'never-seen' && !hasQuorum;
  if (was?.isMember && !now.isMember && !isUnseen) changes.push(isLost && !was.shuttingDown ? 'lost' : 'left');
  if (!was && isLost && node.expectedUp && node.unclean?.kind !== 'never-seen') changes.push('lost');
  if (was && !was.isMember && now.isMember) changes.push('joined');
  if (now.isUp && now.shuttingDown && !was?.shuttingDown) changes.push('shutdown');
  if (now.standby && now.standby !== was?.standby)
    changes.push(now.standby === 'on-fail' ? 'standby-on-fail' : 'standby');
  if (!now.standby && was?.standby && now.isUp && node.standby === null) changes.push('unstandby');
  if (now.maintenance !== (was?.maintenance ?? false)) changes.push(now.maintenance ? 'maintenance' : 'unmaintenance');
  return changes;
}

export function membershipEvents(
  cluster: Cluster,
  step: number,
  now: Membership,
  before?: Membership,
): (NodeEvent | QuorumEvent)[] {
  const { time, dc, isQuorate } = now;
  const after = before?.time ?? null;
  const events: (NodeEvent | QuorumEvent)[] = ownNodes(cluster).flatMap((node) =>
    changesOf(node, now.nodes.get(node.name) as NodeState, before?.nodes.get(node.name), isQuorate).map(
      (change): NodeEvent => ({
        kind: 'node',
        time,
        sources: [step],
        node: node.name,
        change,
        seenBy: change === 'lost' ? dc : null,
        after,
      }),
    ),
  );
  if (before?.dc && dc && dc !== before.dc)
    events.push({ kind: 'node', time, sources: [step], node: dc, change: 'dc', seenBy: null, after });
  if (isQuorate !== (before?.isQuorate ?? true)) {
    const members = cluster.nodes.filter(({ kind, online }) => kind === 'cluster' && online).map(({ name }) => name);
    const policy = cluster.options.noQuorumPolicy;
    events.push({ kind: 'quorum', time, sources: [step], isQuorate, members, policy, isStartUp: !before });
  }
  return events;
}

/** What happens to nodes and to quorum from one input to the next. */

import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { Node } from '../../../pacemaker/scheduler/model/resource';
import type { NodeEvent, QuorumEvent } from './events';

type NodeState = Pick<Node, 'standby' | 'maintenance' | 'shuttingDown'> & { readonly isUp: boolean };

export interface Membership {
  readonly time: number;
  readonly nodes: ReadonlyMap<string, NodeState>;
  readonly dc: string | null;
  readonly isQuorate: boolean;
}

/** The nodes of bundles come and go with their containers, which the story tells of as resources. */
const ownNodes = ({ nodes }: Cluster) => nodes.filter(({ implied }) => !implied);

export function membershipOf(cluster: Cluster): Membership {
  const states = ownNodes(cluster).map(({ name, online, standby, maintenance, shuttingDown }): [string, NodeState] => [
    name,
    { isUp: online, standby: standby === 'pending' ? null : standby, maintenance, shuttingDown },
  ]);
  return {
    time: cluster.now * 1000,
    nodes: new Map(states),
    dc: cluster.dc?.name ?? null,
    isQuorate: cluster.hasQuorum,
  };
}

function changesOf(node: Node, now: NodeState, was: NodeState | undefined): NodeEvent['change'][] {
  const changes: NodeEvent['change'][] = [];
  const isLost = !now.isUp && !node.shuttingDown;
  if (was?.isUp && !now.isUp && !was.shuttingDown)
    changes.push(isLost && (node.unclean || node.expectedUp) ? 'lost' : 'left');
  if (!was && isLost && node.expectedUp && node.unclean?.kind !== 'never-seen') changes.push('lost');
  if (was && !was.isUp && now.isUp) changes.push('joined');
  if (now.isUp && now.shuttingDown && !was?.shuttingDown) changes.push('shutdown');
  if (now.standby && now.standby !== was?.standby)
    changes.push(now.standby === 'on-fail' ? 'standby-on-fail' : 'standby');
  if (!now.standby && was?.standby && now.isUp && node.standby === null) changes.push('unstandby');
  if (now.maintenance !== (was?.maintenance ?? false)) changes.push(now.maintenance ? 'maintenance' : 'unmaintenance');
  return changes;
}

export function membershipEvents(cluster: Cluster, now: Membership, before?: Membership): (NodeEvent | QuorumEvent)[] {
  const { time, dc, isQuorate } = now;
  const after = before?.time ?? null;
  const events: (NodeEvent | QuorumEvent)[] = ownNodes(cluster).flatMap((node) =>
    changesOf(node, now.nodes.get(node.name) as NodeState, before?.nodes.get(node.name)).map(
      (change): NodeEvent => ({
        kind: 'node',
        time,
        node: node.name,
        change,
        seenBy: change === 'lost' ? dc : null,
        after,
      }),
    ),
  );
  if (before?.dc && dc && dc !== before.dc)
    events.push({ kind: 'node', time, node: dc, change: 'dc', seenBy: null, after });
  if (isQuorate !== (before?.isQuorate ?? true)) {
    const members = cluster.nodes.filter(({ kind, online }) => kind === 'cluster' && online).map(({ name }) => name);
    events.push({ kind: 'quorum', time, isQuorate, members, policy: cluster.options.noQuorumPolicy });
  }
  return events;
}

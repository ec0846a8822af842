import type { CorosyncState } from '../world/corosync';

/** Returns a key that identifies a cluster and is the same on all of its nodes. */
export function clusterOf({ settings }: Pick<CorosyncState, 'settings'>): string {
  return `${settings.clusterName} ${settings.nodes[0]?.addresses[0] ?? ''}`;
}

/** Debian's package comes with a configuration for a cluster of one, on the loopback address. */
export const isOnLoopback = ({ nodes }: CorosyncState['settings']): boolean =>
  nodes.length === 1 && nodes[0]?.addresses[0] === '127.0.0.1';

/** Like `clusterOf`, but tells apart the clusters that machines run on their own loopback addresses. */
export const clusterOn = (machine: string, corosync: CorosyncState): string =>
  isOnLoopback(corosync.settings) ? `${corosync.settings.clusterName} ${machine}` : clusterOf(corosync);

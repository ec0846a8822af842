import type { CorosyncState } from '../world/corosync';

/** Returns a key that identifies a cluster and is the same on all of its nodes. */
export function clusterOf({ settings }: Pick<CorosyncState, 'settings'>): string {
  return `${settings.clusterName} ${settings.nodes[0]?.addresses[0] ?? ''}`;
}

import type { CorosyncState } from '../world/corosync';

/** What tells one cluster from another, on all its nodes alike. */
export function clusterOf({ settings }: Pick<CorosyncState, 'settings'>): string {
  return `${settings.clusterName} ${settings.nodes[0]?.addresses[0] ?? ''}`;
}

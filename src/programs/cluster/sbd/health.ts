import { entryOf } from '../../../kernel/records';
import { liveCib } from '../../../pacemaker/cib/live';
import { clusterOption } from '../../../pacemaker/controller/options';
import type { CorosyncSettings } from '../../../world/corosync';
import type { Machine } from '../../../world/machine';
import type { SbdState } from '../../../world/sbd';
import type { World } from '../../../world/world';

/** What a watcher tells sbd: all is well, nothing at all, or that the machine isn't fit to live. */
export type Health = 'healthy' | 'silent' | 'unhealthy';

/** Pacemaker's watcher: what the cluster wants of a node without quorum. One that never had any isn't blamed. */
export function pacemakerHealth(_world: World, machine: Machine & { sbd: SbdState }): Health {
  const { corosync, sbd } = machine;
  const cib = liveCib(machine);
  if (!cib) return wasStopped(machine, 'pacemaker.service') ? 'healthy' : 'silent';
  if (corosync?.quorum.quorate) {
    sbd.hadQuorum ??= true;
    return 'healthy';
  }
  if (!sbd.hadQuorum) return 'healthy';
  switch (clusterOption(cib, 'no-quorum-policy')) {
    case 'ignore':
      return 'healthy';
    case 'suicide':
      return 'unhealthy';
    default:
      return 'silent';
  }
}

/**
 * Why sbd can't rely on quorum; null if it can. A node learns that it has lost quorum only after the quorum device's
 * sync_timeout, and must have reset itself within the watchdog's.
 */
export function distrust({ quorum }: CorosyncSettings, watchdogMs: number): string | null {
  const syncMs = quorum.device?.syncTimeout ?? 0;
  if (syncMs <= watchdogMs) return null;
  return `Quorum is distrusted: the quorum device's sync_timeout (${syncMs / 1000}s) is longer than the watchdog timeout (${watchdogMs / 1000}s)`;
}

/** Corosync's watcher: two nodes that are quorate alone can't tell who is lost, so both are needed. */
export function clusterHealth({ corosync, units, sbd }: Machine): Health {
  if (!corosync) return wasStopped({ units }, 'corosync.service') ? 'healthy' : 'silent';
  if (corosync.frozenSince !== null) return 'silent';
  if (sbd && distrust(corosync.settings, sbd.watchdogMs) !== null) return 'unhealthy';
  const { twoNode, waiting, members } = corosync.quorum;
  return twoNode && !waiting && members.length === 1 ? 'unhealthy' : 'healthy';
}

/** Whoever was never started, or was stopped in order, isn't missed. */
function wasStopped({ units }: Pick<Machine, 'units'>, unit: string): boolean {
  const state = entryOf(units, unit);
  return (
    !state ||
    (state.active === 'inactive' && state.result === 'success') ||
    state.active === 'deactivating' ||
    state.active === 'activating'
  );
}

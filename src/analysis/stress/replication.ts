import { isReplicationSettling } from '../../agents/ocf/pgsql/settling';
import type { Fork } from './fork';
import { machinesOf } from './topology';

/** Whether every mirror and standby database has caught up. */
export function isReplicated({ world, baseline }: Fork): boolean {
  const mirrors = machinesOf(baseline.topology, world).flatMap(({ drbd = {} }) => Object.values(drbd));
  return mirrors.every(({ peer }) => peer?.disk === 'UpToDate') && !isReplicationSettling(world);
}

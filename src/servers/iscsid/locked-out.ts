/** Which disks a SCSI reservation keeps a machine from writing to. */

import { disksBelow } from '../../storage/devices';
import type { Backstore } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';
import { conflicts } from '../lio/reservations';

/** The target's end of an iSCSI disk, if its reservation refuses the machine. */
export function refusingStore(
  world: World,
  machine: Machine,
  { backing, drive }: BlockDevice,
): { server: Machine; backstore: Backstore } | undefined {
  const session = machine.iscsi?.sessions.find(({ sid }) => backing.driver === 'iscsi' && sid === backing.sid);
  if (!session) return undefined;

  return Object.values(world.machines)
    .flatMap((server) => server.lio?.backstores.map((backstore) => ({ server, backstore })) ?? [])
    .find(({ backstore }) => backstore.serial === drive?.serial && conflicts(backstore.reservations, session, 'write'));
}

/**
 * Whether every disk below a device refuses the machine's writes. It asks the target, because a write that only waits
 * for its cable doesn't show whether it would be accepted.
 */
export function isLockedOut(world: World, machine: Machine, device: BlockDevice | undefined): boolean {
  const disks = disksBelow(machine, device);
  return disks.length > 0 && disks.every((disk) => refusingStore(world, machine, disk));
}

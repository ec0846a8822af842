import { entryOf } from '../../kernel/records';
import { inodeAt } from '../../machine/unsynced';
import { hasUndetectedFailure, isStopped, lockspaceOn } from '../../storage/lockspaces';
import type { Lockspace } from '../../world/dlm';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { LockView } from './storage-view';

/** Whether the cluster file system on a device gets no new locks. */
export function lacksLocks(world: World, machine: Machine, device: string): boolean {
  const space = lockspaceOn(machine, device);
  return space !== undefined && (isStopped(machine, space) || hasUndetectedFailure(world, machine));
}

/** The members that have failed, whether or not this machine has noticed. Those that have quorum haven't failed. */
function failedMembers(world: World, { dlm, corosync }: Machine, { members, failed }: Lockspace): string[] {
  return members.flatMap((node) => {
    const name = entryOf(dlm?.daemon?.peers, `${node}`)?.machine;
    const peer = entryOf(world.machines, name ?? '');
    const prevails = peer?.corosync?.quorum.quorate && !corosync?.quorum.quorate;
    return name && (!peer?.dlm?.daemon || (failed.includes(node) && !prevails)) ? name : [];
  });
}

/** The locks that a machine holds on the files of a file system, and those that it waits for. */
export function locksSeenBy(world: World, machine: Machine, device: string, volume: string): LockView[] {
  const space = lockspaceOn(machine, device);
  if (!space) return [];

  const { root } = entryOf(machine.volumes, device) ?? {};
  const files = Object.entries(space.filesystem?.glocks ?? {}).flatMap(([path, mode]) =>
    mode === 'ex' && root && inodeAt(root, path.split('/').slice(1))?.kind === 'file' ? path.slice(1) : [],
  );

  const lock = { volume, lockspace: space.name };
  return [
    ...files.map((file) => ({ ...lock, holder: machine.name, file })),
    ...failedMembers(world, machine, space).map((holder) => ({ ...lock, holder })),
  ];
}

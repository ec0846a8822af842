import { normalizePath } from '../machine/files';
import { walk } from '../machine/walk';
import type { Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { hasUndetectedFailure } from './lockspaces';
import { isHeldBack, shareAt } from './shares';

/** If a path is on a file system with cluster-wide locks, returns that volume and the path relative to its root. */
function clusterFileAt(machine: Machine, path: string): { volume: Volume; path: string } | undefined {
  const at = machine.volumes && walk(machine, path, { look: true });
  if (typeof at !== 'object') return undefined;
  const { graft, volume } = at.on;
  if (!graft || !volume?.coherent || volume.localLocks) return undefined;
  return { volume, path: normalizePath(`${graft.path}/${at.path.slice(graft.target.length)}`) };
}

/**
 * Whether a file lock must wait, because an NFS server is in its grace period or a failed node has not been fenced yet.
 */
export function isLockHeldBack(world: World, machine: Machine, path: string): boolean {
  const clustered = clusterFileAt(machine, path);
  if (clustered) return !!clustered.volume.waiting || hasUndetectedFailure(world, machine);
  return isHeldBack(shareAt(machine, path)?.nfs, 'lock');
}

/**
 * Returns a key that identifies a locked file. It is the same on an NFS server and its clients, and on all nodes of a
 * cluster file system.
 */
export function lockedFile(machine: Machine, path: string): string {
  const clustered = clusterFileAt(machine, path);
  if (clustered) return `${clustered.volume.disk?.uuid}:${clustered.path}`;
  const share = shareAt(machine, path);
  const served = share && !share.nfs.hasLocalLocks && share.nfs.served;
  return served ? `${served.machine}:${normalizePath(served.path + share.path)}` : `${machine.name}:${path}`;
}

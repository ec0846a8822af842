import { plain } from '../../../kernel/plain';
import { isLocked } from '../../../machine/domain';
import { peekInode, realPath } from '../../../machine/files';
import { outerWorld } from '../../../machine/node-view';
import { lockedFile } from '../../../storage/file-locks';
import type { Machine } from '../../../world/machine';
import type { Qemu } from '../../../world/qemu';
import type { World } from '../../../world/world';

const lockOf = (machine: Machine, path: string) =>
  peekInode(machine, path) && lockedFile(machine, realPath(machine, path));

/**
 * The guests on nodes whose locks keep a machine from writing to an image. QEMU takes file locks, which NFS and GFS2
 * pass on to the other nodes. A lock on a block device holds on its own node only.
 */
export function lockHolders(world: World, machine: Machine, path: string, shared = false): Qemu[] {
  const lock = lockOf(machine, path);
  if (!lock) return [];
  return Object.values(plain(outerWorld(world).machines)).flatMap((node) =>
    Object.values(node.qemu ?? {}).filter(({ disks }) =>
      disks.some((disk) => !(shared && disk.shared) && lockOf(node, disk.source) === lock),
    ),
  );
}

export function isImageLocked(world: World, machine: Machine, path: string, shared = false): boolean {
  if (machine.kind === 'hypervisor' && isLocked(world, path, shared)) return true;
  return lockHolders(world, machine, path, shared).length > 0;
}

import { FileError, normalizePath, permitted, realPath, stat } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { deviceNamed, findDevice } from '../../../storage/devices';
import { type Access, ioFailure, type Place } from '../../../storage/io';
import { fileDevice } from '../../../storage/loop';
import type { Machine } from '../../../world/machine';
import type { BlockDevice } from '../../../world/storage';
import type { World } from '../../../world/world';

/** Between looks at a disk that doesn't answer. */
const RETRY_MS = 500;

/** A device as a program reads it now. To write, make the place of a transaction's drafts. */
export const at = ({ world, machine }: Process, device: BlockDevice): Place => ({ world, machine, device });

/**
 * Opens a block device, and waits while it doesn't answer. An image file comes as a device that the kernel doesn't know, named by its
 * path. Throws FileError; EIO and reservation conflicts come only with reading and writing.
 */
export async function openDevice(process: Process, path: string, access: Access = 'read'): Promise<BlockDevice> {
  const { machine, credentials: as } = process;
  const full = normalizePath(path, process.cwd);
  const inode = stat(machine, full, { as });
  if (!permitted(inode, as, access === 'read' ? 4 : 6)) throw new FileError('EACCES', path);
  if (inode.kind === 'directory') throw new FileError('EISDIR', path);
  const real = realPath(machine, full);
  let device: BlockDevice | undefined =
    inode.kind === 'file' ? fileDevice(machine, real, real) : findDevice(machine, full);
  if (!device) throw new FileError('ENXIO', path);
  while (ioFailure(at(process, device), access) === 'blocked') {
    process.noteBlocked(RETRY_MS);
    await process.sleep(RETRY_MS);
    // A multipath device notes meanwhile since when it has had no path.
    device = deviceNamed(process.machine, device.name) ?? device;
  }
  const failure = ioFailure(at(process, device), access);
  if (failure === 'EROFS' || failure === 'EMEDIUMTYPE') throw new FileError(failure, path);
  return device;
}

/** Makes a change that needs a disk, again and again while that doesn't answer. */
export async function patiently<T>(
  process: Process,
  change: (world: World, machine: Machine) => T | 'blocked',
): Promise<T> {
  for (;;) {
    const outcome = process.transact(change);
    if (outcome !== 'blocked') return outcome;
    process.noteBlocked(RETRY_MS);
    await process.sleep(RETRY_MS);
  }
}

/** Waits as long as a slow disk takes to answer, or until it is quick again. */
export async function awaitSlowDisk(process: Process): Promise<void> {
  const since = process.world.now;

  while (process.world.now - since < (process.machine.diskDelayMs ?? 0)) {
    process.noteBlocked(RETRY_MS);
    await process.sleep(RETRY_MS);
  }
}

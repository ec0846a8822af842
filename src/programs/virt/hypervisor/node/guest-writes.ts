/** A guest's use of its root file system. */
import { produce } from '../../../../kernel/draft';
import { recover } from '../../../../kernel/expected-errors';
import { record } from '../../../../kernel/history';
import { FileError, readFileIfThere, writeFile } from '../../../../machine/files';
import { diskFailure, machineWith, storeSystem, systemOn } from '../../../../storage/guest-disk';
import type { System } from '../../../../world/image';
import type { Machine } from '../../../../world/machine';
import type { Qemu } from '../../../../world/qemu';
import type { World } from '../../../../world/world';

/** A guest that runs on a node; drafts within a transaction. */
export interface Guest {
  readonly world: World;
  readonly node: Machine;
  readonly qemu: Qemu;
}

export const CORRUPTION = ['XFS (vda3): Metadata corruption detected', 'XFS (vda3): Unmount and run xfs_repair'];
const IO_ERROR = ['XFS (vda3): log I/O error -5', 'XFS (vda3): Filesystem has been shut down due to log error (0x2).'];
/** Older lines are dropped, so that requests don't grow the world without bound. */
const LOG_LINES = 2000;

export const systemDisk = ({ disks }: Qemu): string => disks[0]?.source ?? '';

export function fail({ os }: Qemu, messages: readonly string[]): 'failed' {
  os.state = 'failed';
  os.console.push(...messages);
  return 'failed';
}

/**
 * Writes the guest's cached metadata back, and returns the system on its disk. If another guest has mounted the disk
 * meanwhile, that metadata is stale and damages it.
 */
export function flush({ world, node, qemu }: Guest): System | 'blocked' | 'failed' {
  if (qemu.os.state === 'failed') return 'failed';
  const disk = systemDisk(qemu);
  const failure = diskFailure(world, node, disk);
  if (failure) return failure === 'blocked' ? failure : fail(qemu, IO_ERROR);

  const system = systemOn(world, node, disk);
  if (!system || system.isDamaged) return fail(qemu, CORRUPTION);
  if (system.mountedBy === qemu.os.bootId) return system;

  storeSystem(world, node, disk, { ...system, isDamaged: true });
  record(world, 'guest.torn', node.name, { domain: qemu.name });
  return fail(qemu, CORRUPTION);
}

export function appendLog({ world, node, qemu }: Guest, system: System, path: string, line: string): void {
  const { root } = produce(machineWith(system), (files) => {
    const lines = `${readFileIfThere(files, path) ?? ''}${line}\n`.split('\n').slice(-LOG_LINES);
    recover(FileError, null, () =>
      writeFile(files, path, lines.join('\n'), { time: world.epoch + world.now, makeParents: true }),
    );
  });
  storeSystem(world, node, systemDisk(qemu), { ...system, root, mountedBy: qemu.os.bootId });
}

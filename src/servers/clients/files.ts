/** A program that creates files in a mounted directory, syncs each, and later lists them. */
import { entryOf } from '../../kernel/records';
import { errorText, FileError, peekInode, volumeAt, writeFile } from '../../machine/files';
import type { ClientSession, WorldCopy, WriteResult } from '../../network/clients';
import { writeBack } from '../../storage/cache';
import { ioFailure, placeOf } from '../../storage/io';
import { graftAt } from '../../storage/mounts';
import { isHeldBack } from '../../storage/shares';
import type { Volume } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

const PREFIX = '.stress-';

/** The disk or share that is mounted on a directory. */
export function mountAt(machine: Machine, directory: string): { device: string; volume: Volume } | undefined {
  const device = graftAt(machine, directory)?.volume;
  const volume = device ? entryOf(machine.volumes, device) : undefined;
  return device && volume && (volume.disk || volume.nfs) ? { device, volume } : undefined;
}

/** Whether the disk that is mounted on a directory hangs or fails. */
export function isDiskLost(world: World, machine: Machine, directory: string): boolean {
  const mount = mountAt(machine, directory);
  if (!mount?.volume.disk) return false;
  return !!(mount.volume.failure || mount.volume.waiting || ioFailure(placeOf(world, machine, mount.device), 'read'));
}

export function fileSession(copy: WorldCopy, directory: string): ClientSession {
  const machineOf = (name: string, world = copy.world) => entryOf(world.machines, name) as Machine;
  /** Undefined while a program would block. */
  const usable = (name: string) => {
    const machine = machineOf(name);
    const mount = machine.power === 'running' ? mountAt(machine, directory) : undefined;
    return isDiskLost(copy.world, machine, directory) || isHeldBack(mount?.volume.nfs, 'open') ? undefined : mount;
  };
  return {
    directory,
    write(key, name): WriteResult {
      const mount = usable(name);
      if (!mount) return { outcome: 'unknown' };
      // An NFS server may map root to nobody, so the directory's owner writes.
      const { uid, gid } = mount.volume.nfs ? mount.volume.root : { uid: 0, gid: 0 };
      try {
        copy.transact((world) => {
          const machine = machineOf(name, world);
          const options = { time: world.epoch + world.now, as: { uid, gid, groups: [] } };
          writeFile(machine, `${directory}/${PREFIX}${key}`, '', options);
          writeBack({ world, machine, device: mount.device });
        });
      } catch (error) {
        if (error instanceof FileError) return { outcome: 'refused', error: error.text };
        throw error;
      }
      const { failure, dirty } = volumeAt(machineOf(name), directory) ?? {};
      return failure ? { outcome: 'refused', error: errorText[failure] } : { outcome: dirty ? 'unknown' : 'confirmed' };
    },
    read(name) {
      const volume = usable(name)?.volume;
      const isReadable = volume && (!volume.failure || volume.failure === 'EROFS');
      const top = isReadable ? peekInode(machineOf(name), directory) : undefined;
      if (top?.kind !== 'directory') return null;
      return Object.keys(top.entries).flatMap((file) => (file.startsWith(PREFIX) ? file.slice(PREFIX.length) : []));
    },
  };
}

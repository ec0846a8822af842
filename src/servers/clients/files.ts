/** A program that creates files in a mounted directory, syncs each, and later lists them. */

import { entryOf } from '../../kernel/records';
import {
  type ChangeOptions,
  errorText,
  FileError,
  makeDirectory,
  peekInode,
  removeFile,
  volumeAt,
} from '../../machine/files';
import type { ClientSession, WorldCopy, WriteResult } from '../../network/clients';
import { fsync } from '../../storage/fsync';
import { writeOrFail } from '../../storage/full-disk';
import { ioFailure, placeOf } from '../../storage/io';
import { graftAt } from '../../storage/mounts';
import { isHeldBack } from '../../storage/shares';
import type { Volume } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

/** How a client names and fills its files. */
interface FileLayout {
  /** A directory of its own, below the mount point. */
  readonly folder?: string;
  readonly prefix: string;
  contentOf(key: string): string;
}

const TEST_FILES: FileLayout = { prefix: '.stress-', contentOf: () => '' };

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

export function fileSession(copy: WorldCopy, directory: string, layout = TEST_FILES): ClientSession {
  const machineOf = (name: string, world = copy.world) => entryOf(world.machines, name) as Machine;
  /** Undefined while a program would block. */
  const usable = (name: string) => {
    const machine = machineOf(name);
    const mount = machine.power === 'running' ? mountAt(machine, directory) : undefined;
    return isDiskLost(copy.world, machine, directory) || isHeldBack(mount?.volume.nfs, 'open') ? undefined : mount;
  };
  const folder = layout.folder ? `${directory}/${layout.folder}` : directory;
  const pathOf = (key: string) => `${folder}/${layout.prefix}${key}`;

  function changeAndSync(
    name: string,
    path: string,
    change: (machine: Machine, options: ChangeOptions) => void,
  ): WriteResult {
    const mount = usable(name);
    if (!mount) return { outcome: 'unknown' };
    // An NFS server may map root to nobody, so the directory's owner writes.
    const { uid, gid } = mount.volume.nfs ? mount.volume.root : { uid: 0, gid: 0 };
    let isPending: boolean;
    try {
      isPending = copy.transact((world) => {
        const machine = machineOf(name, world);
        change(machine, { time: world.epoch + world.now, as: { uid, gid, groups: [] } });
        return fsync(world, machine, path) !== undefined;
      });
    } catch (error) {
      if (error instanceof FileError) return { outcome: 'refused', error: error.text };
      throw error;
    }
    const { failure, dirty } = volumeAt(machineOf(name), directory) ?? {};
    if (failure) return { outcome: 'refused', error: errorText[failure] };

    // A share's changes go to its server after the transaction.
    return { outcome: (mount.volume.nfs ? dirty : isPending) ? 'unknown' : 'confirmed' };
  }

  return {
    directory,
    write: (key, name) =>
      changeAndSync(name, pathOf(key), (machine, options) => {
        if (layout.folder) makeDirectory(machine, folder, { ...options, parents: true });
        writeOrFail(machine, pathOf(key), layout.contentOf(key), options);
      }),
    remove(keys, name) {
      changeAndSync(name, directory, (machine, options) => {
        for (const path of keys.map(pathOf)) if (peekInode(machine, path)) removeFile(machine, path, options);
      });
    },
    read(name) {
      const volume = usable(name)?.volume;
      const isReadable = volume && (!volume.failure || volume.failure === 'EROFS');
      const top = isReadable ? peekInode(machineOf(name), folder) : undefined;
      if (top?.kind !== 'directory') return null;
      const { prefix } = layout;
      return Object.keys(top.entries).flatMap((file) => (file.startsWith(prefix) ? file.slice(prefix.length) : []));
    },
  };
}

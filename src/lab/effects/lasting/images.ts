/** Every disk is a view of an image file on some machine. */
import { weakMemoize } from '../../../kernel/memoize';
import { entryOf } from '../../../kernel/records';
import { devicePath } from '../../../storage/devices';
import type { Directory, RegularFile } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import type { BlockDevice } from '../../../world/storage';
import type { World } from '../../../world/world';

export interface DiskImage {
  readonly machine: Machine;
  readonly path: string;
  readonly file: RegularFile;
}

type Found = Omit<DiskImage, 'machine'>;

const imagesBelow: (directory: Directory) => Found[] = weakMemoize(({ entries }: Directory) =>
  Object.entries(entries).flatMap(([name, inode]): Found[] => {
    if (inode.kind === 'directory')
      return imagesBelow(inode).map(({ path, file }) => ({ path: `/${name}${path}`, file }));
    return inode.kind === 'file' && (inode.extents || inode.image) ? [{ path: `/${name}`, file: inode }] : [];
  }),
);

/** By an id that stays the same when the volume with an image moves to another node. */
export const imagesOf = weakMemoize((world: World): ReadonlyMap<string, DiskImage> => {
  const images = new Map<string, DiskImage>();

  for (const machine of Object.values(world.machines)) {
    for (const found of imagesBelow(machine.root)) images.set(`${machine.name}:${found.path}`, { machine, ...found });

    for (const { target, volume: name } of machine.mounts ?? []) {
      const volume = entryOf(machine.volumes, name ?? '');
      for (const { path, file } of volume && !volume.nfs ? imagesBelow(volume.root) : [])
        images.set(target + path, { machine, path: target + path, file });
    }
  }

  return images;
});

/** The disk that an image is on a machine, if that machine has it. */
export function diskOf({ machine, path }: DiskImage, user: Machine | undefined): string | undefined {
  const serial = machine.lio?.backstores.find((backstore) => backstore.path === path)?.serial;
  const isView = ({ backing, drive }: BlockDevice) =>
    backing.driver === 'file'
      ? backing.machine === machine.name && backing.path === path
      : serial !== undefined && drive?.serial === serial;

  const device = Object.values(user?.devices ?? {}).find(isView);
  return device && devicePath(device);
}

import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Directory, FileTree, RegularFile } from '../world/file';
import type { Image, System } from '../world/image';
import type { Machine, MachineState } from '../world/machine';
import type { World } from '../world/world';
import { look, lookup } from './files';

export function systemOf(machine: MachineState): System {
  const { distribution, kernel, machineId, root, links = {}, packages } = plain(machine);
  // Frozen, it isn't searched for drafts at the transaction's end.
  return Object.freeze({ distribution, kernel, machineId, root, links, packages });
}

/** The guest that has an image's system. */
export function holderOf(image: Image | undefined): string | undefined {
  return image?.system && 'heldBy' in image.system ? image.system.heldBy : undefined;
}

/** An image with the system itself in it, as it is now: what a copy of its file has. */
export function selfContained(world: World, image: Image): Image & { readonly system?: System } {
  const { system, ...rest } = plain(image);
  if (!system || !('heldBy' in system)) return { ...rest, ...(system && { system }) };
  const holder = entryOf(world.machines, system.heldBy);
  return holder ? { ...rest, system: systemOf(holder) } : rest;
}

/** Puts a guest's system back into its image, wherever that was moved meanwhile. */
export function releaseSystem(world: World, host: Machine, guest: Machine): void {
  if (guest.blank) return;
  const search = (seen: Directory['entries'], draft: () => Directory['entries']): void => {
    for (const [name, inode] of Object.entries(seen)) {
      if (inode.kind === 'directory') search(inode.entries, () => (entryOf(draft(), name) as Directory).entries);
      else if (inode.kind === 'file' && inode.image && holderOf(inode.image) === guest.name)
        (entryOf(draft(), name) as RegularFile).image = selfContained(world, inode.image);
    }
  };
  for (const tree of [host, ...Object.values(host.volumes ?? {})] as FileTree[]) {
    search(plain(tree.root).entries, () => tree.root.entries);
    search(plain(tree.links) ?? {}, () => tree.links ?? {});
  }
}

/** Notes in a guest's image that its system is the guest's. */
export function holdSystem(host: Machine, guest: Machine): void {
  const file = guest.disk && !guest.blank && lookup(host, guest.disk.path);
  if (file && file.kind === 'file' && file.image) file.image = { ...plain(file.image), system: { heldBy: guest.name } };
}

/** Gives a guest that is off the system that lies in its image. The same transaction must not write to its files. */
export function loadSystem(world: World, host: Machine, guest: Machine): void {
  const file = guest.disk && look(host, guest.disk.path);
  const image = file?.kind === 'file' ? file.image : undefined;
  // A guest that came with its world may have no image at all.
  if (!image && !guest.domain) return;
  if (image) guest.systemDisk = { name: guest.disk?.target.startsWith('v') ? 'vda' : 'sda', size: image.capacity };
  if (holderOf(image) === guest.name) return;
  // An image that is read as another format than its own shows no boot sector.
  const isLegible = image && image.format === (guest.domain?.hardware.disks[0]?.format ?? 'qcow2');
  const system = isLegible && selfContained(world, image).system;
  releaseSystem(world, host, guest);
  delete guest.blank;
  Object.assign(guest, system || { blank: true, root: { ...plain(guest.root), entries: {} }, links: {}, packages: {} });
  guest.log = [];
  holdSystem(host, guest);
}

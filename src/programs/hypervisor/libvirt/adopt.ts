import { hypervisorOf } from '../../../machine/domain';
import { look, parentPath } from '../../../machine/files';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { domains } from '../domains';
import { IMAGES, writeImage } from '../images';
import { ensurePool } from './pool';

/** What the course asks of virt-builder. */
const CAPACITY = 30 * 2 ** 30;

/** Guests that came with their world, or from an earlier release, and whose system no image file stands for yet. */
export function strays(world: World): Machine[] {
  const host = hypervisorOf(world);
  if (!host || look(host, IMAGES)?.kind !== 'directory') return [];
  return domains(world).filter(({ domain, disk, virtualization }) => {
    const file = disk && look(host, disk.path);
    return !domain && virtualization === 'kvm' && (!disk || (file?.kind === 'file' && !file.image));
  });
}

/** Gives those guests the image files that they would have been installed from. */
export function adoptGuests(world: World): void {
  const host = hypervisorOf(world) as Machine;
  for (const guest of strays(world)) {
    const isDebian = guest.distribution === 'debian-12';
    const { name, size } =
      guest.systemDisk ?? (isDebian ? { name: 'vda', size: 8 * 2 ** 30 } : { name: 'sda', size: CAPACITY });
    guest.disk = { path: guest.disk?.path ?? `${IMAGES}/${guest.name}.qcow2`, target: name };
    writeImage(world, host, guest.disk.path, { format: 'qcow2', capacity: size, system: { heldBy: guest.name } });
    ensurePool(world, host, parentPath(guest.disk.path));
  }
}

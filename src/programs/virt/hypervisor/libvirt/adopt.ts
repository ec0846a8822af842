import { plain } from '../../../../kernel/plain';
import { profileOf } from '../../../../machine/distribution/profile';
import { hypervisorOf } from '../../../../machine/domain';
import { exists, parentPath, peekInode } from '../../../../machine/files';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { domains } from '../domains';
import { freeName, IMAGES, writeImage } from '../images';
import { ensurePool } from './pool';

/** Guests that came with their world, or from an earlier release, and whose system no image file stands for yet. */
export function strays(world: World): Machine[] {
  const host = hypervisorOf(world);
  if (!host || peekInode(host, IMAGES)?.kind !== 'directory') return [];
  return domains(world).filter(({ domain, disk, systemDisk, virtualization }) => {
    const file = disk && peekInode(host, disk.path);
    return !domain && virtualization === 'kvm' && (!disk || !(systemDisk || (file?.kind === 'file' && file.image)));
  });
}

/** The image that it was installed from, unless that is gone or another guest's by now. No other file is written over. */
function pathFor(host: Machine, { name, disk }: Machine): string {
  const file = disk && peekInode(host, disk.path);
  if (disk && file?.kind === 'file' && !file.image) return disk.path;
  return `${freeName(`${IMAGES}/${name}`, (stem) => exists(host, `${stem}.qcow2`))}.qcow2`;
}

/** Gives those guests the image files that they would have been installed from. */
export function adoptGuests(world: World): void {
  const host = hypervisorOf(world) as Machine;
  for (const guest of strays(world)) {
    const usual = profileOf(guest).defaultGuestDisk;
    const { name, size } = guest.systemDisk ?? { name: usual.name, size: usual.gib * 2 ** 30 };
    guest.disk = { path: pathFor(host, guest), target: name };
    guest.systemDisk = { name, size };
    writeImage(world, host, guest.disk.path, { format: 'qcow2', capacity: size, system: { heldBy: guest.name } });
    for (const snapshot of guest.snapshots)
      snapshot.state = { ...plain(snapshot.state), disk: { ...guest.disk }, systemDisk: { name, size } };
    ensurePool(world, host, parentPath(guest.disk.path));
  }
}

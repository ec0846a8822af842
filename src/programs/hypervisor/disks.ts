import { lookup } from '../../machine/files';
import { plugDisk, unplugDisk } from '../../storage/disks';
import { mountTable } from '../../storage/mounts';
import type { World } from '../../world/world';
import { Failure, type VirshCommand } from './command';
import { diskPath, domains, findDomain } from './domains';
import { readImage } from './images';

const ATTACH = 'Failed to attach disk';

/** Whether a domain has an image open that it doesn't share, or not with one that keeps it for itself. */
function isLocked(world: World, path: string, shared: boolean): boolean {
  return domains(world).some(
    (machine) =>
      diskPath(machine).path === path ||
      Object.values(machine.disks ?? {}).some((disk) => disk.source === path && !(shared && disk.shared)),
  );
}

/** `attach-disk DOMAIN SOURCE TARGET`: an image becomes a disk of a guest, which finds what was made on it before. */
const attachDisk: VirshCommand = async (process, args) => {
  const machine = findDomain(process.world, args.value('domain') ?? '');
  const source = args.value('source') ?? '';
  const target = args.value('target') ?? '';
  const used = target === diskPath(machine).target ? diskPath(machine).path : machine.disks?.[target]?.source;
  if (used !== undefined)
    throw new Failure(ATTACH, `XML error: target '${target}' duplicated for disk sources '${used}' and '${source}'`);
  const file = lookup(process.machine, source);
  if (file?.kind !== 'file')
    throw new Failure(ATTACH, `Cannot access storage file '${source}': No such file or directory`);
  const shared = args.value('mode') === 'shareable';
  if (isLocked(process.world, source, shared))
    throw new Failure(
      ATTACH,
      `internal error: unable to execute QEMU command 'device_add': Failed to get "write" lock`,
    );
  process.transact((world, host) => {
    const image = readImage(host, source);
    const inode = lookup(host, source);
    const size = image?.size ?? (inode?.kind === 'file' ? (inode.size ?? inode.content.length) : 0);
    const guest = world.machines[machine.name];
    if (guest) plugDisk(world, guest, target, { size, source, ...(shared ? { shared } : {}) });
  });
  return 'Disk attached successfully\n\n';
};

/** `detach-disk DOMAIN TARGET`: what the guest has written stays in the image. */
const detachDisk: VirshCommand = async (process, args) => {
  const machine = findDomain(process.world, args.value('domain') ?? '');
  const key = args.value('target') ?? '';
  const found = Object.entries(machine.disks ?? {}).find(([name, disk]) => name === key || disk.source === key);
  if (!found) throw new Failure(`No disk found whose source path or target is ${key}`);
  const [name] = found;
  if (mountTable(machine).some((mount) => mount.source === `/dev/${name}`))
    throw new Failure('Failed to detach disk', `internal error: unable to detach disk '${name}': it is in use`);
  process.transact((world) => {
    const guest = world.machines[machine.name];
    if (guest) unplugDisk(world, guest, name);
  });
  return 'Disk detached successfully\n\n';
};

export const diskCommands: Readonly<Record<string, VirshCommand>> = {
  'attach-disk': attachDisk,
  'detach-disk': detachDisk,
};

/** Follows a file down to the physical disks, through NFS, iSCSI, multipath, LVM and DRBD. */
import { entryOf } from '../../kernel/records';
import { exists, normalizePath, realPath } from '../../machine/files';
import { systemDevices } from '../../machine/image/system-disk';
import { isInMemory } from '../../machine/unsynced';
import { deviceNamed } from '../../storage/devices';
import { partnerOf, sideAt, sidesPerPeer } from '../../storage/drbd/side';
import { isUnder } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';

export type StoragePart =
  | { readonly kind: 'disk'; readonly machine: string; readonly device: string; readonly isSystem: boolean }
  /** `from` connects to `address`, which `to` has. */
  | { readonly kind: 'storage' | 'replication'; readonly from: string; readonly to: string; readonly address: string };

/** A machine can mount its own export, and so lead in a circle. */
const DEPTH_MAX = 12;

interface Site {
  readonly world: World;
  readonly machine: Machine;
  readonly depth: number;
}

const below = (site: Site, machine = site.machine): Site => ({ ...site, machine, depth: site.depth + 1 });

function systemDisk({ machine }: Site): StoragePart[] {
  const device = systemDevices(machine).find(({ type }) => type === 'disk')?.name ?? '';
  return [{ kind: 'disk', machine: machine.name, device, isSystem: true }];
}

function mirrorParts(site: Site, resource: string): StoragePart[] {
  const side = sideAt(site.world, { machine: site.machine.name, resource });
  if (!side) return [];

  const peers = sidesPerPeer(side).flatMap((face): StoragePart[] => {
    const peer = partnerOf(face);
    const address = face.connection.link?.remote.address;
    if (!peer || !address) return [];

    return [
      { kind: 'replication', from: site.machine.name, to: peer.machine.name, address },
      ...deviceParts(below(site, peer.machine), peer.resource.disk?.device),
    ];
  });
  return [...deviceParts(below(site), side.resource.disk?.device), ...peers];
}

function lunParts(site: Site, sid: number, { drive }: BlockDevice): StoragePart[] {
  const wire = site.machine.iscsi?.sessions.find((session) => session.sid === sid)?.wire;
  const server = wire && entryOf(site.world.machines, wire.server);
  if (!wire || !server) return [];

  const { device, path } = server.lio?.backstores.find(({ serial }) => serial === drive?.serial) ?? {};
  const target = below(site, server);
  return [
    { kind: 'storage', from: site.machine.name, to: server.name, address: wire.to.address },
    ...(device === undefined && path !== undefined ? fileParts(target, path) : deviceParts(target, device)),
  ];
}

function deviceParts(site: Site, name: string | undefined): StoragePart[] {
  const device = name === undefined ? undefined : deviceNamed(site.machine, name);
  if (!device || site.depth > DEPTH_MAX) return [];

  const { backing } = device;
  if (backing.driver === 'system') return systemDisk(site);
  if (backing.driver === 'drbd') return mirrorParts(site, backing.resource);
  if (backing.driver === 'iscsi') return lunParts(site, backing.sid, device);
  if (backing.driver !== 'file') return device.below.flatMap((lower) => deviceParts(below(site), lower));

  if (device.type === 'loop') return fileParts(below(site), backing.path);
  return [{ kind: 'disk', machine: site.machine.name, device: device.name, isSystem: false }];
}

function fileParts(site: Site, file: string): StoragePart[] {
  const { world, machine, depth } = site;
  const path = exists(machine, file) ? realPath(machine, file) : file;
  const graft = machine.mounts?.findLast(({ target }) => isUnder(path, target));
  if (!graft?.volume) return isInMemory(path) ? [] : systemDisk(site);

  const { nfs } = entryOf(machine.volumes, graft.volume) ?? {};
  if (!nfs) return deviceParts(site, graft.volume);

  const server = entryOf(world.machines, nfs.served?.machine ?? '');
  if (!server || depth > DEPTH_MAX) return [];

  const exported = normalizePath(`${nfs.served?.path}/${graft.path}/${path.slice(graft.target.length)}`);
  return [
    { kind: 'storage', from: machine.name, to: server.name, address: nfs.address },
    ...fileParts(below(site, server), exported),
  ];
}

/** The disks that a file lies on, and the connections that lead to them. A file in memory has none. */
export const storagePartsOf = (world: World, machine: string, path: string): StoragePart[] =>
  fileParts({ world, machine: entryOf(world.machines, machine) as Machine, depth: 0 }, path);

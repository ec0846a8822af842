/** Finds the copies of a directory, by following its mount down to the disks. */
import { entryOf } from '../../kernel/records';
import { volumeAt } from '../../machine/files';
import { readStore } from '../../servers/lio/backstores';
import { deviceNamed } from '../../storage/devices';
import { readMedium, WHOLE } from '../../storage/medium';
import { isUnder } from '../../storage/mounts';
import type { Filesystem } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import type { Extent } from '../../world/medium';
import type { CopyDisk, DataCopy } from '../../world/orders';
import type { World } from '../../world/world';

type Disk = Omit<DataCopy, 'path' | 'offset'> & { readonly disk: CopyDisk };

/** The machine that has or serves a disk now, and the disk's contents. */
export function openDisk(world: World, disk: CopyDisk): { machine: Machine; extents: readonly Extent[] } | undefined {
  if (disk.kind === 'image') {
    const machine = entryOf(world.machines, disk.machine);
    const extents = machine && readMedium(machine, disk.path);
    return machine && extents && { machine, extents };
  }

  for (const machine of Object.values(world.machines)) {
    const backstore = machine.lio?.backstores.find(({ serial }) => serial === disk.serial);
    if (backstore) return { machine, extents: readStore({ world, machine, backstore }, WHOLE) };
  }
  return undefined;
}

function mirrorsOf(world: World, resource: string): Disk[] {
  return Object.values(world.machines).flatMap((machine) => {
    const lower = entryOf(machine.drbd, resource)?.disk?.device;
    const disks = lower ? disksBelow(world, machine, lower) : [];
    return disks.map(({ disk }) => ({ id: machine.name, kind: 'mirror', machine: machine.name, disk, resource }));
  });
}

function disksBelow(world: World, machine: Machine, name: string): Disk[] {
  const device = deviceNamed(machine, name);
  if (!device) return [];

  const { backing, drive, below } = device;
  if (backing.driver === 'drbd') return mirrorsOf(world, backing.resource);

  if (backing.driver === 'iscsi') {
    const disk = { kind: 'lun', serial: drive?.serial ?? '' } as const;
    const server = openDisk(world, disk)?.machine;
    return server ? [{ id: disk.serial, kind: 'shared', machine: server.name, disk }] : [];
  }

  if (backing.driver === 'file') {
    const disk = { kind: 'image', machine: backing.machine, path: backing.path } as const;
    const isShared = Object.values(machine.disks ?? {}).some(({ source, shared }) => shared && source === disk.path);
    if (isShared) return [{ id: disk.path, kind: 'shared', machine: disk.machine, disk }];
    return [{ id: machine.name, kind: 'local', machine: machine.name, disk }];
  }

  return below.flatMap((lower) => disksBelow(world, machine, lower));
}

/** The copies of `path` in a matching file system below a device, which need not be mounted. */
export function copiesBelow(
  world: World,
  machine: Machine,
  device: string,
  path: string,
  matches: (filesystem: Filesystem) => boolean,
): DataCopy[] {
  return disksBelow(world, machine, device).flatMap((copy) => {
    const extents = openDisk(world, copy.disk)?.extents;
    const extent = extents?.find(({ content }) => content.kind === 'filesystem' && matches(content));
    return extent ? { ...copy, offset: extent.offset, path } : [];
  });
}

export function copiesOf(world: World, machine: Machine, directory: string): DataCopy[] {
  const graft = machine.mounts?.findLast(({ target }) => isUnder(directory, target));
  const path = graft ? `${graft.path}/${directory.slice(graft.target.length)}`.replace(/\/+/g, '/') : directory;
  if (!graft?.volume) return [{ id: machine.name, kind: 'local', machine: machine.name, path }];

  const { disk, nfs } = entryOf(machine.volumes, graft.volume) ?? {};
  if (disk) return copiesBelow(world, machine, graft.volume, path, ({ signature }) => signature.uuid === disk.uuid);

  const server = entryOf(world.machines, nfs?.served?.machine ?? '');
  const exported = `${nfs?.served?.path}${path}`;
  return server && !volumeAt(server, nfs?.served?.path ?? '/')?.nfs ? copiesOf(world, server, exported) : [];
}

/** A node's copy stays known while the node is away. A shared disk that the data has left does not. */
export function mergeCopies(known: readonly DataCopy[], found: readonly DataCopy[]): readonly DataCopy[] {
  if (found.length === 0) return known;

  const kept = known.filter(({ kind }) => kind !== 'shared');
  const byId = new Map([...kept, ...found].map((copy) => [copy.id, copy]));
  const merged = [...byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1));

  // Readings are cached by this list's identity.
  return JSON.stringify(merged) === JSON.stringify(known) ? known : merged;
}

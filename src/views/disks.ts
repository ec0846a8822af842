import { guestsOn } from '../agents/facts/virtual-domain';
import { entryOf } from '../kernel/records';
import { baseName } from '../machine/files';
import { isLockedOut } from '../servers/iscsid/locked-out';
import { capacity, readStore } from '../servers/lio/backstores';
import { findDevice } from '../storage/devices';
import { type IoFailure, ioFailure } from '../storage/io';
import { readMedium, WHOLE } from '../storage/medium';
import { mountsOf } from '../storage/mounts';
import type { Inode } from '../world/file';
import type { Registration } from '../world/lio';
import type { Machine } from '../world/machine';
import type { Content, Extent } from '../world/medium';
import type { BlockDevice } from '../world/storage';
import type { World } from '../world/world';
import { byName } from './by-name';
import type { DamageView, DiskAccess, DiskUserView, DiskView, LayerView } from './disk-view';
import { keysOf } from './reservation-keys';

/** A shared disk, whether an iSCSI backstore or an image file. */
export interface SharedDisk extends Pick<DiskView, 'id' | 'name' | 'server' | 'size'> {
  readonly extents: readonly Extent[];
  readonly registrations: readonly Registration[];
  readonly isSeenAs: (device: BlockDevice) => boolean;
}

export function sharedDisksOf(world: World): SharedDisk[] {
  const machines = Object.values(world.machines);
  const disks = machines.flatMap((machine) => [...exported(world, machine), ...sharedImages(machines, machine)]);
  return [...disks, ...unserved(machines, disks)];
}

/** The shared disks, for the topology view. */
export function disksOf(world: World): DiskView[] {
  const machines = Object.values(world.machines);
  return sharedDisksOf(world).map((disk) => {
    const { id, name, server, size, extents, isSeenAs } = disk;
    const paths = machines
      .map((machine) => ({ machine, devices: Object.values(machine.devices ?? {}).filter(isSeenAs) }))
      .filter(({ devices }) => devices.length > 0);
    const portals = paths.flatMap(({ machine, devices }) =>
      devices.map((device) => sessionOf(machine, device)?.portal.address),
    );
    const nic = entryOf(world.machines, server)?.network.nics.find(({ addresses }) =>
      addresses.some(({ address }) => portals.includes(address)),
    );
    const users = paths.map(({ machine, devices }) => userOf(world, machine, devices, disk));
    return {
      id,
      name,
      server,
      size,
      network: nic?.network ?? null,
      layers: server ? [layerAt(extents, name, 0, size)] : [],
      users,
      keys: keysOf(world, disk.registrations),
      damage: damageIn(extents),
    };
  });
}

const firstLines = (inode: Inode): string[] =>
  inode.kind === 'directory'
    ? Object.values(inode.entries).flatMap(firstLines)
    : inode.kind === 'file'
      ? inode.content.split('\n', 1)
      : [];

function damageIn(extents: readonly Extent[]): DamageView | undefined {
  for (const { content } of extents) {
    if (content.kind === 'system' && content.system.isDamaged) return { of: 'guest' };
    if (content.kind === 'filesystem' && content.damage)
      return { of: 'filesystem', lost: content.damage.orphans.flatMap(firstLines) };
    if (content.kind === 'filesystem' && content.contention?.overwritten)
      return { of: 'filesystem', lost: content.contention.overwritten };
  }
  return undefined;
}

const hasSerial = (serial: string) => (device: BlockDevice) =>
  device.backing.driver === 'iscsi' && device.drive?.serial === serial;

function exported(world: World, machine: Machine): SharedDisk[] {
  return (machine.lio?.backstores ?? []).toSorted(byName).map((backstore) => ({
    id: backstore.serial,
    name: backstore.name,
    server: machine.name,
    size: capacity(machine, backstore),
    extents: readStore({ world, machine, backstore }, WHOLE),
    registrations: backstore.reservations.registrations,
    isSeenAs: hasSerial(backstore.serial),
  }));
}

function sharedImages(machines: readonly Machine[], host: Machine): SharedDisk[] {
  if (host.kind !== 'hypervisor') return [];
  const disks = machines.flatMap(({ disks = {} }) => Object.values(disks)).filter(({ shared }) => shared);
  return [...new Map(disks.map(({ source, size }) => [source, size]))].map(([path, size]) => ({
    id: path,
    name: baseName(path),
    server: host.name,
    size,
    extents: readMedium(host, path) ?? [],
    registrations: [],
    isSeenAs: ({ backing, type }) => type === 'disk' && backing.driver === 'file' && backing.path === path,
  }));
}

/** LUNs that initiators still list although their target is down or has removed them. */
function unserved(machines: readonly Machine[], served: readonly SharedDisk[]): SharedDisk[] {
  const known = new Set(served.map(({ id }) => id));
  return machines
    .flatMap(({ devices = {} }) => Object.values(devices))
    .flatMap(({ backing, drive, size }) => {
      const id = drive?.serial;
      if (backing.driver !== 'iscsi' || id === undefined || known.has(id)) return [];
      known.add(id);
      return [
        { id, name: drive?.model ?? id, server: '', size, extents: [], registrations: [], isSeenAs: hasSerial(id) },
      ];
    });
}

const sessionOf = ({ iscsi }: Machine, { backing }: BlockDevice) =>
  iscsi?.sessions.find(({ sid }) => backing.driver === 'iscsi' && sid === backing.sid);

const ACCESS: Record<IoFailure, DiskAccess | null> = {
  blocked: 'waiting',
  EBADE: 'refused',
  EIO: 'lost',
  EMEDIUMTYPE: 'lost',
  EROFS: null,
};

function userOf(world: World, machine: Machine, paths: readonly BlockDevice[], disk: SharedDisk): DiskUserView {
  const devices = Object.values(machine.devices ?? {});
  const above = ({ name }: BlockDevice) => devices.filter(({ below }) => below.includes(name));
  const layerOf = (device: BlockDevice): LayerView => {
    const volume = entryOf(machine.volumes, device.name);
    return {
      name: device.mapping ?? device.name,
      size: device.size,
      content: volume?.type ?? device.signature?.type ?? device.table?.scheme ?? '',
      ...(volume && {
        mountedAt: mountsOf(machine, device).map(({ target }) => target),
        isDirty: !!volume.dirty,
        isDamaged: !!volume.failure,
      }),
      layers: above(device).map(layerOf),
    };
  };
  const layers = paths.map(layerOf);
  const isMounted = (layer: LayerView): boolean => layer.mountedAt !== undefined || layer.layers.some(isMounted);
  const failures = paths.map((device) => ioFailure({ world, machine, device }, 'write'));
  const [failure] = failures.includes(undefined) ? [] : failures;
  const guestDisks = guestsOn(machine).flatMap(({ disks }) =>
    disks.map(({ source }) => findDevice(machine, source ?? '')),
  );
  const hasGuest = (device: BlockDevice): boolean => guestDisks.includes(device) || above(device).some(hasGuest);
  const use = layers.some(isMounted) ? 'mounted' : paths.some(hasGuest) ? 'guest' : 'attached';
  const table = contentAt(disk.extents, 0);
  const starts = new Set(table?.kind === 'partitions' ? table.partitions.map(({ start }) => start) : []);
  const known = new Set(
    paths
      .flatMap(above)
      .flatMap((device) => (device.type === 'mpath' ? above(device) : device))
      .flatMap(({ partition }) => partition?.start ?? []),
  );
  return {
    machine: machine.name,
    access: failure === 'EBADE' && use !== 'attached' ? 'bounced' : ((failure && ACCESS[failure]) ?? use),
    ...(use === 'mounted' && paths.every((path) => isLockedOut(world, machine, path)) && { isLockedOut: true }),
    isStale: disk.server !== '' && (known.size !== starts.size || [...known].some((start) => !starts.has(start))),
    layers,
  };
}

export const contentAt = (extents: readonly Extent[], at: number): Content | undefined =>
  extents.find(({ offset }) => offset === at)?.content;

function layerAt(extents: readonly Extent[], name: string, at: number, size: number): LayerView {
  const content = contentAt(extents, at);
  if (content?.kind === 'partitions') {
    const layers = content.partitions
      .filter(({ start }) => start > 0)
      .map((each) => layerAt(extents, `#${each.number}`, at + each.start, each.size));
    return { name, size, content: content.scheme, layers };
  }
  if (content?.kind === 'pv' && content.vg) {
    const { vg, signature, dataStart } = content;
    const layers = vg.lvs.flatMap((lv) => {
      const here = lv.segments.filter(({ pv }) => pv === signature.uuid);
      const bytes = here.reduce((sum, area) => sum + area.extents * vg.extentSize, 0);
      // A volume that spans disks shows its content on the one that holds its first segment.
      return here[0]
        ? layerAt(
            here[0] === lv.segments[0] || lv.images ? extents : [],
            lv.name,
            at + dataStart + here[0].start * vg.extentSize,
            bytes,
          )
        : [];
    });
    return {
      name,
      size,
      content: `VG ${vg.name}${vg.cluster ? ' (shared)' : vg.systemId && ` (${vg.systemId})`}`,
      layers,
    };
  }
  if (content?.kind === 'system')
    return { name, size, content: content.system.distribution, isDamaged: content.system.isDamaged, layers: [] };
  const text = content && 'signature' in content ? content.signature.type : content?.kind === 'sbd' ? 'sbd' : '';
  return { name, size, content: text, isDamaged: content?.kind === 'filesystem' && !!content.damage, layers: [] };
}

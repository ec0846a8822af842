/**
 * The device-mapper devices of active logical volumes. A loaded table stays unchanged when another machine modifies the
 * VG's metadata.
 */

import { entryOf } from '../../kernel/records';
import type { Area, LogicalVolume, VolumeGroup } from '../../world/lvm';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import { blockDevices, devicesOn, freeMapperDevice, isInUse } from '../devices';
import { type Place, readContent, writeRange } from '../io';
import { WHOLE } from '../medium';
import { addDevices, changeDevice, removeDevices } from '../udev';
import { Config } from './config';
import { imagesOf, type SubVolume, subVolumesOf } from './layout';
import { familyOf, type Group, type Host, sizeOf, writeGroup } from './metadata';
import { moveOf, startCopying } from './move';
import { resynchronise } from './raid';
import { isReadOnly } from './volume-lists';

/**
 * The name suffix of an LV's device. Snapshots, origins and raid1 LVs are stacked on hidden devices that hold their
 * extents.
 */
type Layer = '' | '-real' | '-cow' | SubVolume['suffix'];
type Table = Pick<BlockDevice, 'size' | 'backing' | 'below' | 'optimalIo'>;

export const UUID_LINK = 'disk/by-id/dm-uuid-';

/**
 * Returns an LV's name under /dev/mapper. Dashes in the VG and LV names are doubled, and a single dash joins the two.
 */
export const mappingOf = (vg: string, lv: string): string =>
  [vg, lv].map((name) => name.replaceAll('-', '--')).join('-');

const uuidLink = (vg: VolumeGroup, lv: LogicalVolume, layer: Layer) =>
  `${UUID_LINK}LVM-${(vg.uuid + lv.uuid).replaceAll('-', '')}${layer}`;

/** Returns an LV's block device, or undefined if the LV is not active on this machine. */
export function deviceOf(
  machine: Machine,
  vg: VolumeGroup,
  lv: LogicalVolume,
  layer: Layer = '',
): BlockDevice | undefined {
  const link = uuidLink(vg, lv, layer);
  return blockDevices(machine).find(({ links }) => links.includes(link));
}

export const activeVolumes = (machine: Machine, vg: VolumeGroup) => vg.lvs.filter((lv) => deviceOf(machine, vg, lv));

export function isOpen(machine: Machine, vg: VolumeGroup, lv: LogicalVolume): boolean {
  const device = deviceOf(machine, vg, lv);
  return device !== undefined && isInUse(machine, device);
}

/**
 * Whether an LV's mapper name is in use by a different LV: one in another VG of the same name, or one that another host
 * has removed.
 */
export function isNameTaken(machine: Machine, vg: VolumeGroup, lv: LogicalVolume): boolean {
  return (
    !deviceOf(machine, vg, lv) && blockDevices(machine).some(({ mapping }) => mapping === mappingOf(vg.name, lv.name))
  );
}

/**
 * Whether one of an LV's PVs is a DRBD backing device. Activating the LV would bypass DRBD and leave the peer's replica
 * stale.
 */
export function isClaimed(machine: Machine, { devices }: Group, lv: LogicalVolume): boolean {
  return lv.segments.some(({ pv }) =>
    devicesOn(machine, devices.get(pv)?.name ?? '').some(({ backing }) => backing.driver === 'drbd'),
  );
}

/**
 * Builds an LV's device-mapper table. Stripes are concatenated, since nothing in the simulation depends on their
 * interleaving.
 */
function tableOf({ vg, devices }: Group, lv: LogicalVolume): Table {
  const mapped = (areas: readonly Area[]) =>
    areas.map(({ pv, start, extents }) => ({
      device: devices.get(pv)?.name ?? '',
      start: (vg.pvs.find(({ uuid }) => uuid === pv)?.dataStart ?? 0) + start * vg.extentSize,
      size: extents * vg.extentSize,
    }));
  const segments = mapped(lv.segments);
  const images = imagesOf(lv).map(({ data, metadata }) => ({ data: mapped(data), superblock: mapped(metadata) }));
  const optimalIo = Math.max(...lv.segments.map(({ pv }) => devices.get(pv)?.optimalIo ?? 0));
  return {
    size: sizeOf(vg, lv),
    backing: lv.images
      ? { driver: 'raid1', images }
      : { driver: 'linear', segments, ...(lv.striping && { striping: { ...lv.striping } }) },
    below: [...new Set(segments.flatMap(({ device }) => device || []))],
    ...(optimalIo > 0 && { optimalIo }),
  };
}

/** Returns a temporary device for I/O on an LV's extents, which works even if the LV is inactive. */
export function extentsPlace({ world, machine }: Host, group: Group, lv: LogicalVolume): Place {
  return {
    world,
    machine,
    device: { name: '', type: 'lvm', major: 0, minor: 0, links: [], ...tableOf(group, lv) },
  };
}

/** Returns a temporary device for I/O on an LV that is known to be a raid1. */
export const raidPlace = (host: Host, group: Group, lv: LogicalVolume) =>
  extentsPlace(host, group, lv) as Place<'raid1'>;

function load(
  { world, machine, config = new Config(machine) }: Host,
  vg: VolumeGroup,
  lv: LogicalVolume,
  layer: Layer,
  table: Table,
): string {
  const links = [...(layer ? [] : [`${vg.name}/${lv.name}`]), uuidLink(vg, lv, layer)];
  const wanted = { ...table, links, mapping: mappingOf(vg.name, lv.name) + layer };
  const present = deviceOf(machine, vg, lv, layer);
  const { name, major, minor } = present ?? freeMapperDevice(machine);
  if (present) changeDevice(world, machine, name, wanted);
  else addDevices(world, machine, [{ name, major, minor, type: 'lvm', ...wanted }]);
  const device = entryOf(machine.devices, name) as BlockDevice;
  if (layer || !isReadOnly(config, vg, lv)) delete device.readOnly;
  else device.readOnly = true;
  return name;
}

/** Lists the loaded image devices of a raid1 LV, which may differ from the current metadata. */
function imageLayers(machine: Machine, vg: VolumeGroup, lv: LogicalVolume): Layer[] {
  const own = uuidLink(vg, lv, '');
  const links = blockDevices(machine).flatMap((device) => device.links);
  return links.filter((link) => link.startsWith(`${own}_r`)).map((link) => link.slice(own.length) as Layer);
}

/** Loads and resynchronises the images of a raid1 LV. Returns the LV's device-mapper table. */
function loadImages(host: Host, group: Group, lv: LogicalVolume): Table {
  const { vg } = group;
  const parts = subVolumesOf(lv);
  const left = imageLayers(host.machine, vg, lv).filter((layer) => !parts.some(({ suffix }) => suffix === layer));
  unload(host, vg, lv, left);
  if (!lv.images) return tableOf(group, lv);
  resynchronise(raidPlace(host, group, lv));
  return { ...tableOf(group, lv), below: parts.map((part) => load(host, vg, lv, part.suffix, tableOf(group, part))) };
}

/** Removes an LV's device-mapper devices. */
export function unload(
  { world, machine }: Host,
  vg: VolumeGroup,
  lv: LogicalVolume,
  layers: readonly Layer[] = ['', '-real', '-cow', ...imageLayers(machine, vg, lv)],
): void {
  removeDevices(
    world,
    machine,
    layers.flatMap((layer) => deviceOf(machine, vg, lv, layer)?.name ?? []),
  );
}

/** Loads an LV, together with its origin or snapshots, into the device mapper from the current metadata. */
export function loadVolume(host: Host, group: Group, lv: LogicalVolume): void {
  const { vg } = group;
  const [origin, ...snapshots] = familyOf(vg, lv);
  const table = loadImages(host, group, origin);
  if (snapshots.length === 0) {
    load(host, vg, origin, '', table);
    unload(host, vg, origin, ['-real']);
    return;
  }
  const real = load(host, vg, origin, '-real', table);
  const stores = snapshots.map((snapshot) => {
    const store = load(host, vg, snapshot, '-cow', tableOf(group, snapshot));
    load(host, vg, snapshot, '', { ...table, backing: { driver: 'snapshot', real, store }, below: [real, store] });
    return store;
  });
  load(host, vg, origin, '', { ...table, backing: { driver: 'origin', real, stores }, below: [real] });
}

/** Activates an LV. First completes any deferred snapshot merge, if neither the origin nor the snapshot is open. */
export function activateVolume(host: Host, group: Group, lv: LogicalVolume): void {
  const { vg } = group;
  const [origin, ...snapshots] = familyOf(vg, lv);
  const merging = snapshots.find((snapshot) => snapshot.merging);
  if (merging && ![origin, merging].some((each) => isOpen(host.machine, vg, each))) {
    const extents = readContent(extentsPlace(host, group, merging), 'exceptions')?.extents;
    if (extents && !writeRange(extentsPlace(host, group, origin), WHOLE, extents)) {
      unload(host, vg, merging);
      vg.lvs = vg.lvs.filter((each) => each !== merging);
      writeGroup(host, group);
    }
  }
  loadVolume(host, group, origin);

  // Activation resumes an interrupted pvmove.
  for (const move of familyOf(vg, origin).flatMap((each) => moveOf(vg, each) ?? [])) startCopying(host, vg, move);
}

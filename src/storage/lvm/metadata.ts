import type { Area, LogicalVolume, PhysicalVolume, VolumeGroup } from '../../world/lvm';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';
import { devicePath } from '../devices';
import { ioFailure, writeContent } from '../io';
import { probe } from '../udev';
import type { Config } from './config';
import { extentsIn, type Image, imagesOf, lengthOf } from './layout';

/** The machine on which LVM runs, and its world. Functions that make changes need both as mutable drafts. */
export interface Host {
  readonly world: World;
  readonly machine: Machine;
  /** The running command's LVM settings. If absent, they are read from the machine's files. */
  readonly config?: Config;
}

/** A volume group as one machine has found it. */
export interface Group {
  /** A private copy of the VG metadata. Changes take effect only when it is written to the PVs. */
  readonly vg: VolumeGroup;
  /** The devices of the VG's PVs, keyed by PV UUID. Missing PVs have no entry. */
  readonly devices: Map<string, BlockDevice>;
}

const allocatedAreas = ({ lvs, moves = [] }: VolumeGroup): Area[] => [
  ...lvs.flatMap(({ segments }) => segments),
  ...moves.flatMap(({ reserved }) => reserved),
];

export const sizeOf = (vg: VolumeGroup, lv: LogicalVolume): number => lengthOf(lv) * vg.extentSize;
export const freeExtents = (vg: VolumeGroup): number => extentsIn(vg.pvs) - extentsIn(allocatedAreas(vg));
export const volumeNamed = (vg: VolumeGroup, name: string | undefined) => vg.lvs.find((lv) => lv.name === name);
export const snapshotsOf = (vg: VolumeGroup, lv: LogicalVolume) => vg.lvs.filter(({ origin }) => origin === lv.name);
export const missingPvs = ({ vg, devices }: Group) => vg.pvs.filter(({ uuid }) => !devices.has(uuid));
export const isPartial = ({ devices }: Group, lv: LogicalVolume) => lv.segments.some(({ pv }) => !devices.has(pv));
export const isIntact = ({ devices }: Group, { data, metadata }: Image) =>
  data.length > 0 && [...data, ...metadata].every(({ pv }) => devices.has(pv));
/** Whether an LV is a raid1 with at least one complete image. */
export const hasIntactImage = (group: Group, lv: LogicalVolume) => imagesOf(lv).some((image) => isIntact(group, image));

/** An origin and its snapshots, which are active together or not at all. */
export function familyOf(vg: VolumeGroup, lv: LogicalVolume): [LogicalVolume, ...LogicalVolume[]] {
  const origin = volumeNamed(vg, lv.origin) ?? lv;
  return [origin, ...snapshotsOf(vg, origin)];
}

export function usedAreas(vg: VolumeGroup, { uuid }: PhysicalVolume): Area[] {
  return allocatedAreas(vg)
    .filter(({ pv }) => pv === uuid)
    .sort((a, b) => a.start - b.start);
}

export function freeAreas(vg: VolumeGroup, pv: PhysicalVolume): Area[] {
  const areas: Area[] = [];
  let start = 0;
  for (const used of [...usedAreas(vg, pv), { start: pv.extents, extents: 0 }]) {
    if (used.start > start) areas.push({ pv: pv.uuid, start, extents: used.start - start });
    start = used.start + used.extents;
  }
  return areas;
}

type Head = Pick<PhysicalVolume, 'uuid' | 'size' | 'dataStart'>;

/** Writes a PV label to a device, with VG metadata if given. Returns false if the write fails. */
export function writeLabel(
  { world, machine }: Host,
  device: BlockDevice,
  { uuid, size, dataStart }: Head,
  vg?: VolumeGroup,
): boolean {
  const signature = { type: 'LVM2_member', uuid, version: 'LVM2 001' };
  const failure = writeContent(
    { world, machine, device },
    { kind: 'pv', signature, size, dataStart, ...(vg && { vg: structuredClone(vg) }) },
  );
  probe(world, machine, device.name);
  return failure === undefined;
}

/**
 * Writes a VG's metadata with the next sequence number to all its PVs, or to none. On failure, returns the unwritable
 * device.
 */
export function writeGroup(host: Host, { vg, devices }: Group): BlockDevice | undefined {
  const present = vg.pvs.flatMap((pv) => {
    const device = devices.get(pv.uuid);
    return device ? [{ pv, device }] : [];
  });
  const refusing = present.find(({ device }) => ioFailure({ ...host, device }, 'write'));
  // This write is certain to fail. It is attempted so that the kernel logs the error.
  if (refusing && !writeLabel(host, refusing.device, refusing.pv, vg)) return refusing.device;
  vg.seqno++;
  for (const { pv, device } of present) pv.hint = pvPath(device);
  for (const { pv, device } of present) writeLabel(host, device, pv, vg);
  return undefined;
}

/** LVM calls a PV on a logical volume /dev/VG/LV, where other tools use its name in /dev/mapper. */
export function pvPath(device: BlockDevice): string {
  const link = device.type === 'lvm' && device.links.find((each) => !each.startsWith('disk/'));
  return link ? `/dev/${link}` : devicePath(device);
}

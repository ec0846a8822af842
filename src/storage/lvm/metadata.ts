import type { Area, LogicalVolume, PhysicalVolume, VolumeGroup } from '../../world/lvm';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';
import { devicePath } from '../devices';
import { ioFailure, writeContent } from '../io';
import { probe } from '../udev';
import type { Config } from './config';
import { extentsIn, type Image, imagesOf, lengthOf } from './layout';

/** A machine in its world: drafts, for what changes them. */
export interface Host {
  readonly world: World;
  readonly machine: Machine;
  /** The settings of the command at work. Absent: those of the machine's files. */
  readonly config?: Config;
}

/** A volume group as one machine has found it. */
export interface Group {
  /** A copy of one's own: changes count once they are written. */
  readonly vg: VolumeGroup;
  /** Where its PVs are, by UUID; missing ones aren't here. */
  readonly devices: Map<string, BlockDevice>;
}

export const sizeOf = (vg: VolumeGroup, lv: LogicalVolume): number => lengthOf(lv) * vg.extentSize;
export const freeExtents = (vg: VolumeGroup): number =>
  extentsIn(vg.pvs) - extentsIn(vg.lvs.flatMap((lv) => lv.segments));
export const volumeNamed = (vg: VolumeGroup, name: string | undefined) => vg.lvs.find((lv) => lv.name === name);
export const snapshotsOf = (vg: VolumeGroup, lv: LogicalVolume) => vg.lvs.filter(({ origin }) => origin === lv.name);
export const missingPvs = ({ vg, devices }: Group) => vg.pvs.filter(({ uuid }) => !devices.has(uuid));
export const isPartial = ({ devices }: Group, lv: LogicalVolume) => lv.segments.some(({ pv }) => !devices.has(pv));
export const isIntact = ({ devices }: Group, { data, metadata }: Image) =>
  data.length > 0 && [...data, ...metadata].every(({ pv }) => devices.has(pv));
/** Whether it is a raid1 LV that still has a whole copy. */
export const hasIntactImage = (group: Group, lv: LogicalVolume) => imagesOf(lv).some((image) => isIntact(group, image));

/** An origin and its snapshots, which are active together or not at all. */
export function familyOf(vg: VolumeGroup, lv: LogicalVolume): [LogicalVolume, ...LogicalVolume[]] {
  const origin = volumeNamed(vg, lv.origin) ?? lv;
  return [origin, ...snapshotsOf(vg, origin)];
}

export function usedAreas(vg: VolumeGroup, { uuid }: PhysicalVolume): Area[] {
  return vg.lvs.flatMap(({ segments }) => segments.filter(({ pv }) => pv === uuid)).sort((a, b) => a.start - b.start);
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

/** Makes a device a PV, of a group or of none. False: the disk has refused. */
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

/** Writes the next version of a group to all its PVs, or to none. Gives the device that has refused. */
export function writeGroup(host: Host, { vg, devices }: Group): BlockDevice | undefined {
  const present = vg.pvs.flatMap((pv) => {
    const device = devices.get(pv.uuid);
    return device ? [{ pv, device }] : [];
  });
  const refusing = present.find(({ device }) => ioFailure({ ...host, device }, 'write'));
  // The attempt is made for what the kernel logs.
  if (refusing && !writeLabel(host, refusing.device, refusing.pv, vg)) return refusing.device;
  vg.seqno++;
  for (const { pv, device } of present) pv.hint = devicePath(device);
  for (const { pv, device } of present) writeLabel(host, device, pv, vg);
  return undefined;
}

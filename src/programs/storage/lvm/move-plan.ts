/** Chooses the extents that a new pvmove takes, and where they go. */
import { notSimulated } from '../../../kernel/support';
import { subVolumesOf } from '../../../storage/lvm/layout';
import { freeAreas, type Group } from '../../../storage/lvm/metadata';
import { moveOf } from '../../../storage/lvm/move';
import type { Area, LogicalVolume, Move, PhysicalVolume, VolumeGroup } from '../../../world/lvm';
import { allocate, append, requireRangesOn, spaceOn } from './allocation';
import { parseRanges, partsIn, splitAt, splitPvOperand, startsIn } from './extent-ranges';
import { requireLock } from './locks';
import { splitName } from './names';
import { take } from './resizing';
import { LvmError, type Session } from './session';

/** A stripe or a copy moves in one piece, and to a PV that the LV doesn't use. */
function relocate(lv: LogicalVolume, area: Area, space: readonly Area[]): Area {
  const free = space.find(({ pv, extents }) => extents >= area.extents && !lv.segments.some((own) => own.pv === pv));
  if (!free)
    throw new LvmError(
      `Insufficient suitable allocatable extents for logical volume pvmove0: ${area.extents} more required`,
    );
  return { ...area, ...take(free, area.extents) };
}

/** The parts of the planned segments that are still free. */
function newAreas(vg: VolumeGroup, volumes: Move['volumes']): Area[] {
  const planned = volumes.flatMap(({ segments }) => segments);
  return vg.pvs.flatMap((pv) => {
    const ranges = planned
      .filter((area) => area.pv === pv.uuid)
      .map(({ start, extents }) => ({ start, end: start + extents }));
    return freeAreas(vg, pv).flatMap((area) => partsIn(area, ranges));
  });
}

function freeName({ moves = [] }: VolumeGroup): string {
  let number = 0;
  while (moves.some(({ name }) => name === `pvmove${number}`)) number++;
  return `pvmove${number}`;
}

export function planMove(lvm: Session, group: Group, pv: PhysicalVolume): Move {
  const [operand = '', ...targets] = lvm.given.operands;
  const { suffixes } = splitPvOperand(operand);
  const ranges = parseRanges(suffixes);
  const { vg } = group;
  requireRangesOn(pv, ranges);

  const only = splitName(lvm.given.value('name') ?? '').findLast(Boolean);
  if (vg.cluster && !only) throw new LvmError('pvmove in a shared VG requires a named LV.');
  if (vg.lvs.flatMap(subVolumesOf).some((part) => part.name === only))
    throw new LvmError(notSimulated('Moving one part of a RAID LV', 'pvmove -n with the name of the whole LV'));
  if (only && !vg.lvs.some((lv) => lv.name === only)) throw new LvmError(`Logical volume ${only} not found.`);

  const space = spaceOn(lvm, group, targets).filter((area) => area.pv !== pv.uuid);
  if (space.length === 0) throw new LvmError('No extents available for allocation.');

  const isAffected = (area: Area) => area.pv === pv.uuid && partsIn(area, ranges).length > 0;
  const moved = vg.lvs.filter((lv) => (only ?? lv.name) === lv.name && lv.segments.some(isAffected) && !moveOf(vg, lv));
  if (moved.length === 0) throw new LvmError(`No data to move for ${vg.name}.`);
  if (suffixes.length > 0 && moved.some((lv) => lv.images || lv.striping))
    throw new LvmError(notSimulated('Moving a range of a striped or mirrored LV'));

  const volumes = moved.map((lv) => {
    requireLock(lvm, vg, lv, 'ex');
    const segments: Area[] = [];
    for (const area of lv.segments.flatMap((whole) => (isAffected(whole) ? splitAt(whole, ranges) : whole))) {
      if (lv.images || lv.striping) segments.push(area.pv === pv.uuid ? relocate(lv, area, space) : area);
      else if (area.pv === pv.uuid && startsIn(area, ranges)) allocate(segments, area.extents, space);
      else append(segments, area);
    }
    return { uuid: lv.uuid, segments };
  });

  return { name: freeName(vg), source: pv.uuid, reserved: newAreas(vg, volumes), volumes };
}

import { notSimulated } from '../../../../kernel/support';
import { ioFailure, readRange, writeRange } from '../../../../storage/io';
import { extentsIn } from '../../../../storage/lvm/layout';
import { extentsPlace, raidPlace } from '../../../../storage/lvm/mapper';
import { imageStates, markCurrent } from '../../../../storage/lvm/raid';
import { WHOLE } from '../../../../storage/medium';
import type { Area, LogicalVolume } from '../../../../world/lvm';
import { allocate, append, requireRangesOn, spaceOn } from '../allocation';
import { type Command, takes } from '../command';
import { commit, requireUnchanged } from '../commit';
import { parsePvOperand, partsIn, splitAt, startsIn } from '../extent-ranges';
import { requireLock } from '../locks';
import { splitName } from '../names';
import { take } from '../resizing';
import { LvmError, type Session } from '../session';
import { member } from './pvchange';

const MOVED_BYTES_PER_MS = 200_000;

/** A stripe or a copy moves in one piece, and to a PV that the LV doesn't use. */
function relocate(lv: LogicalVolume, area: Area, space: readonly Area[]): Area {
  const free = space.find(({ pv, extents }) => extents >= area.extents && !lv.segments.some((own) => own.pv === pv));
  if (!free)
    throw new LvmError(
      `Insufficient suitable allocatable extents for logical volume pvmove0: ${area.extents} more required`,
    );
  return { ...area, ...take(free, area.extents) };
}

/** The data changes places in one step at the end, so that an interrupted move leaves all where it was. */
async function pvmove(lvm: Session): Promise<void> {
  const [operand = '', ...targets] = lvm.given.operands;
  const { path, ranges } = parsePvOperand(operand);
  const { group, pv } = member(lvm, path);
  const { vg } = group;
  requireRangesOn(pv, ranges);

  const only = splitName(lvm.given.value('name') ?? '').findLast(Boolean);
  if (vg.cluster && !only) throw new LvmError('pvmove in a shared VG requires a named LV.');
  if (only && !vg.lvs.some((lv) => lv.name === only)) throw new LvmError(`Logical volume ${only} not found.`);
  const isAffected = (area: Area) => area.pv === pv.uuid && partsIn(area, ranges).length > 0;
  const moved = vg.lvs.filter((lv) => (only ?? lv.name) === lv.name && lv.segments.some(isAffected));
  if (moved.length === 0) throw new LvmError(`No data to move for ${vg.name}.`);
  if (path !== operand && moved.some((lv) => lv.images || lv.striping))
    throw new LvmError(notSimulated('Moving a range of a striped or mirrored LV'));

  const space = spaceOn(lvm, group, targets).filter((area) => area.pv !== pv.uuid);
  if (space.length === 0) throw new LvmError('No extents available for allocation.');
  const free = extentsIn(space);
  const plans = moved.map((lv) => {
    requireLock(lvm, vg, lv, 'ex');
    const segments: Area[] = [];
    for (const area of lv.segments.flatMap((whole) => (isAffected(whole) ? splitAt(whole, ranges) : whole))) {
      if (lv.images || lv.striping) segments.push(area.pv === pv.uuid ? relocate(lv, area, space) : area);
      else if (area.pv === pv.uuid && startsIn(area, ranges)) allocate(segments, area.extents, space);
      else append(segments, area);
    }
    return { lv, segments };
  });

  lvm.say(`${path}: Moved: 0.00%`);
  await lvm.flush();
  await lvm.process.sleep(Math.ceil(((free - extentsIn(space)) * vg.extentSize) / MOVED_BYTES_PER_MS));
  requireUnchanged(lvm, group);
  for (const { lv, segments } of plans) {
    requireLock(lvm, vg, lv, 'ex');
    const source = extentsPlace(lvm, group, lv);
    const images = lv.segments.map(({ image, pv: uuid }) => (uuid === pv.uuid ? image : undefined));
    const current = lv.images ? imageStates(raidPlace(lvm, group, lv)) : [];
    const contents = readRange(source, WHOLE);
    lv.segments = segments;
    if (lv.images)
      lvm.change((host) =>
        markCurrent(
          raidPlace(host, group, lv),
          current.map((is, at) => is || images.includes(at)),
        ),
      );
    if (ioFailure(source, 'read') ?? lvm.change((host) => writeRange(extentsPlace(host, group, lv), WHOLE, contents)))
      throw new LvmError('ABORTING: Mirror percentage check failed.');
  }
  commit(lvm, group, moved);
  lvm.say(`${path}: Moved: 100.00%`);
}

export const pvmoveCommand: Command = {
  summary: 'Move extents to other physical volumes',
  synopsis: ['PV[:PE-PE] [ PV[:PE-PE] ... ]'],
  options: ['-n, --name=LV  only those of this LV', '--atomic  all LVs or none, as it always is here'],
  fits: takes(1),
  run: pvmove,
};

import { ioFailure, readRange, writeRange } from '../../../../storage/io';
import { extentsPlace } from '../../../../storage/lvm/mapper';
import { extentsIn } from '../../../../storage/lvm/metadata';
import { WHOLE } from '../../../../storage/medium';
import type { Area } from '../../../../world/lvm';
import { allocate, append, spaceOn } from '../allocation';
import { type Command, takes } from '../command';
import { commit, requireUnchanged } from '../commit';
import { requireLock } from '../locks';
import { splitName } from '../names';
import { LvmError, type Session } from '../session';
import { member } from './pvchange';

const MOVED_BYTES_PER_MS = 200_000;

/** The data changes places in one step at the end, so that an interrupted move leaves all where it was. */
async function pvmove(lvm: Session): Promise<void> {
  const [path = '', ...targets] = lvm.given.operands;
  const { group, pv } = member(lvm, path);
  const { vg } = group;
  const only = splitName(lvm.given.value('name') ?? '').findLast(Boolean);
  if (vg.cluster && !only) throw new LvmError('pvmove in a shared VG requires a named LV.');
  const moved = vg.lvs.filter((lv) => (only ?? lv.name) === lv.name && lv.segments.some((area) => area.pv === pv.uuid));
  if (moved.length === 0) throw new LvmError(`No data to move for ${vg.name}.`);
  const space = spaceOn(lvm, group, targets).filter((area) => area.pv !== pv.uuid);
  if (space.length === 0) throw new LvmError('No extents available for allocation.');
  const free = extentsIn(space);
  const plans = moved.map((lv) => {
    requireLock(lvm, vg, lv, 'ex');
    const segments: Area[] = [];
    for (const area of lv.segments) {
      if (area.pv === pv.uuid) allocate(segments, area.extents, space);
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
    lv.segments = segments;
    if (
      ioFailure(source, 'read') ??
      lvm.change((host) => writeRange(extentsPlace(host, group, lv), WHOLE, readRange(source, WHOLE)))
    )
      throw new LvmError('ABORTING: Mirror percentage check failed.');
  }
  commit(lvm, group, moved);
  lvm.say(`${path}: Moved: 100.00%`);
}

export const pvmoveCommand: Command = {
  summary: 'Move extents to other physical volumes',
  synopsis: ['PV [ PV ... ]'],
  options: ['-n, --name=LV  only those of this LV', '--atomic  all LVs or none, as it always is here'],
  fits: takes(1),
  run: pvmove,
};

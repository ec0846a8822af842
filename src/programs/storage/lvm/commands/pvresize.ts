import { extentsIn } from '../../../../storage/lvm/layout';
import { usedAreas, writeLabel } from '../../../../storage/lvm/metadata';
import type { Command } from '../command';
import { commit, writeError } from '../commit';
import { lockGlobal } from '../locks';
import { LvmError, type Session } from '../session';
import { counted, existing, ON_PVS, SET_SIZE, sizeFor } from './physical';

async function pvresize(lvm: Session, path: string): Promise<void> {
  const found = existing(lvm, path);
  const { label, device, group, pv } = found;
  if (!group) await lockGlobal(lvm, 'ex');

  const size = sizeFor(lvm, found, label.dataStart);
  if (group && pv) {
    const extents = Math.floor((size - pv.dataStart) / group.vg.extentSize);
    const used = usedAreas(group.vg, pv);
    if (used.some((area) => area.start + area.extents > extents))
      throw new LvmError(
        `${path}: cannot resize to ${extents} extents as ${extentsIn(used) > extents ? extentsIn(used) : 'later ones'} are allocated.`,
      );
    Object.assign(pv, { size, extents });
    commit(lvm, group);
  } else if (!lvm.change((host) => writeLabel(host, device, { ...label, uuid: label.signature.uuid, size })))
    throw new LvmError(writeError(device));
}

export const pvresizeCommand: Command = {
  ...ON_PVS,
  summary: 'Fit physical volumes to their devices',
  options: [SET_SIZE],
  run: counted(
    pvresize,
    (done, left) => `${done} physical volume(s) resized or updated / ${left} physical volume(s) not resized`,
  ),
};

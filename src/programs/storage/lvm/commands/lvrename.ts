import { snapshotsOf, volumeNamed } from '../../../../storage/lvm/metadata';
import { UsageError } from '../../../kit/options';
import { type Command, takes } from '../command';
import { commit } from '../commit';
import { requireLock } from '../locks';
import { checkNewVolumeName, splitName } from '../names';
import { LvmError, type Session } from '../session';
import { namedGroup, WRITE } from '../targets';

function lvrename(lvm: Session): void {
  const names = lvm.given.operands.map(splitName);
  const [old = '', name = ''] = names.slice(-2).map(([first, second]) => second ?? first);
  const groups = new Set(names.filter(([, lv], at) => lv !== undefined || at === names.length - 3).map(([vg]) => vg));
  const [groupName, other] = groups;
  if (groupName === undefined) throw new UsageError('Please provide a valid volume group name');
  if (other !== undefined)
    throw new UsageError(`Logical volume names must have the same volume group ("${groupName}" or "${other}")`);
  if (old === name) throw new UsageError('Old and new logical volume names must differ');
  const group = namedGroup(lvm, groupName, WRITE);
  const { vg } = group;
  const lv = volumeNamed(vg, old);
  if (!lv) throw new LvmError(`Existing logical volume "${old}" not found in volume group "${vg.name}"`);
  checkNewVolumeName(vg, name);
  requireLock(lvm, vg, lv, 'ex');
  for (const snapshot of snapshotsOf(vg, lv)) snapshot.origin = name;
  lv.name = name;
  commit(lvm, group, [lv]);
  lvm.say(`Renamed "${old}" to "${name}" in volume group "${vg.name}"`);
}

export const lvrenameCommand: Command = {
  summary: 'Rename a logical volume',
  synopsis: ['VG LV LV_new', 'LV LV_new'],
  fits: takes(2, 3),
  run: lvrename,
};

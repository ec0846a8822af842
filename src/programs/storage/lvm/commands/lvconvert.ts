import { isOpen } from '../../../../storage/lvm/mapper';
import { type Group, snapshotsOf } from '../../../../storage/lvm/metadata';
import type { LogicalVolume } from '../../../../world/lvm';
import { refresh } from '../activation';
import { type Command, takes } from '../command';
import { commit } from '../commit';
import { requireLock } from '../locks';
import { volumeOf } from '../report/fields';
import { LvmError, type Session } from '../session';
import { eachVolume, WRITE } from '../targets';
import { TYPE } from './layout-options';
import { changeMirrors, repair } from './mirrors';

function merge(lvm: Session, group: Group, lv: LogicalVolume): void {
  const { vg, origin, store, open } = volumeOf(lvm, group, lv);
  const [name, target] = [lv.name, lv.origin].map((each) => `${vg.name}/${each}`);
  if (!origin) throw new LvmError(`${name} is not a mergeable logical volume.`);
  if (store?.invalid) throw new LvmError(`Unable to merge invalidated snapshot LV ${name}.`);
  const earlier = snapshotsOf(vg, origin).find(({ merging }) => merging);
  if (earlier)
    throw new LvmError(
      `Cannot merge snapshot ${name} into the origin ${target} with merging snapshot ${vg.name}/${earlier.name}.`,
    );
  requireLock(lvm, vg, lv, 'ex');
  lv.merging = true;
  commit(lvm, group);
  if (isOpen(lvm.machine, vg, origin)) lvm.say('Delaying merge since origin is open.');
  else if (open) lvm.say('Delaying merge since snapshot is open.');
  refresh(lvm, group, origin);
  if (vg.lvs.includes(lv)) lvm.say(`Merging of snapshot ${name} will occur on next activation of ${target}.`);
  else lvm.say(`Merging of volume ${name} started.`, `${target}: Merged: 100.00%`);
}

export const lvconvertCommand: Command = {
  summary: 'Put a logical volume back to a snapshot, or change its copies',
  synopsis: ['--merge LV ...', '-m|--mirrors [+|-]Number LV [ PV ... ]', '--repair LV [ PV ... ]'],
  options: [
    '--merge, --mergesnapshot  the origin gets what the snapshot holds, and the snapshot goes',
    '-m, --mirrors=[+|-]Count  keep so many further copies',
    TYPE,
    '--repair  replace the copies that have failed',
  ],
  fits: (given) => takes(1)(given) && ['merge', 'mirrors', 'type', 'repair'].some(given.has),
  run(lvm) {
    if (lvm.given.has('merge')) return eachVolume(lvm, WRITE, (group, lv) => merge(lvm, group, lv));
    return lvm.given.has('repair') ? repair(lvm) : changeMirrors(lvm);
  },
};

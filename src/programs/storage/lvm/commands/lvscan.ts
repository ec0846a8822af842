import { deviceOf } from '../../../../storage/lvm/mapper';
import { sizeOf, snapshotsOf } from '../../../../storage/lvm/metadata';
import { type Command, takes } from '../command';
import { sizeText } from '../sizes';
import { eachVolume } from '../targets';

export const lvscanCommand: Command = {
  summary: 'Look for logical volumes',
  synopsis: [''],
  fits: takes(0, 0),
  run: (lvm) =>
    eachVolume(lvm, {}, ({ vg }, lv) => {
      const state = deviceOf(lvm.machine, vg, lv) ? 'ACTIVE  ' : 'inactive';
      const role = lv.origin ? 'Snapshot' : snapshotsOf(vg, lv).length > 0 ? 'Original' : '';
      lvm.print(`${state} ${role.padEnd(8)} '/dev/${vg.name}/${lv.name}' [${sizeText(sizeOf(vg, lv))}] inherit`);
    }),
};

import { type Command, FORCE, SELECT } from '../command';
import { eachVolume, WRITE } from '../targets';
import { namesSome, removeVolume } from './volumes';

export const lvremoveCommand: Command = {
  summary: 'Remove logical volumes',
  synopsis: ['VG|LV|Tag|Select ...'],
  options: [FORCE, SELECT],
  fits: namesSome,
  run: (lvm) => eachVolume(lvm, { ...WRITE, partial: true }, (group, lv) => removeVolume(lvm, group, lv)),
};

import type { Command } from '../command';
import { REPORT, report, SEGMENTS } from '../report/columns';

export const lvsCommand: Command = {
  summary: 'List logical volumes',
  synopsis: ['[ VG|LV|Tag ... ]'],
  options: [...REPORT, SEGMENTS],
  run: (lvm) => report(lvm, 'lv'),
};

import type { Command } from '../command';
import { REPORT, report } from '../report/columns';

export const vgsCommand: Command = {
  summary: 'List volume groups',
  synopsis: ['[ VG|Tag ... ]'],
  options: REPORT,
  run: (lvm) => report(lvm, 'vg'),
};

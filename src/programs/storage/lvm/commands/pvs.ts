import type { Command } from '../command';
import { REPORT, report, SEGMENTS } from '../report/columns';

export const pvsCommand: Command = {
  summary: 'List physical volumes',
  synopsis: ['[ PV|Tag ... ]'],
  options: [...REPORT, SEGMENTS],
  run: (lvm) => report(lvm, 'pv'),
};

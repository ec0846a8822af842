import { missingPvs } from '../../../../storage/lvm/metadata';
import type { Command } from '../command';
import { LvmError } from '../session';
import { eachGroup } from '../targets';

export const vgckCommand: Command = {
  summary: 'Check that volume groups are whole',
  synopsis: ['[ VG|Tag ... ]'],
  run: (lvm) =>
    eachGroup(lvm, {}, (group) => {
      const { length } = missingPvs(group);
      if (length > 0) throw new LvmError(`The volume group is missing ${length} physical volumes.`);
    }),
};

import { type Command, takes } from '../command';
import { LvmError } from '../session';

export const pvckCommand: Command = {
  summary: 'Look for the label of a physical volume',
  synopsis: ['PV ...'],
  fits: takes(1),
  run: (lvm) =>
    lvm.each(lvm.given.operands, (path) => {
      const found = lvm.deviceAt(path);
      if (!found || found.excluded) throw new LvmError(`Cannot use ${path}: ${found?.excluded ?? 'device not found'}.`);
      if (!found.label) throw new LvmError(`Could not find LVM label on ${path}`);
      lvm.print(
        `Found label on ${path}, sector 1, type=LVM2 001`,
        `Found text metadata area: offset=4096, size=${found.label.dataStart - 4096}`,
      );
    }),
};

import { FileError, removeFile } from '../../../machine/files';
import type { Program } from '../../../shell/process';
import { withOptions } from '../../options';
import { absolute, changing, complain, missingOperand, quoted, shellQuoted, wrongCall } from './common';

/** unlink: removes one file, without any option. */
export const unlink: Program = (process) =>
  withOptions(process, [], async (options) => {
    const [file, extra] = options.operands;
    if (file === undefined) return missingOperand(process);
    if (extra !== undefined) return wrongCall(process, `extra operand ${quoted(extra)}`);
    try {
      process.transact((_, machine) => removeFile(machine, absolute(process, file), changing(process)));
      return 0;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await complain(process, `cannot unlink ${shellQuoted(file)}: ${error.text}`);
      return 1;
    }
  });

import { FileError, linkFile } from '../../../machine/files';
import type { Program } from '../../../shell/process';
import { withOptions } from '../../options';
import { absolute, changing, complain, missingOperand, quoted, shellQuoted, wrongCall } from './common';

/** link: another name for a file, without any option. */
export const link: Program = (process) =>
  withOptions(process, [], async (options) => {
    const [from, to, extra] = options.operands;
    if (from === undefined || to === undefined) return missingOperand(process, from);
    if (extra !== undefined) return wrongCall(process, `extra operand ${quoted(extra)}`);
    try {
      process.transact((_, machine) =>
        linkFile(machine, absolute(process, from), absolute(process, to), changing(process)),
      );
      return 0;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await complain(process, `cannot create link ${shellQuoted(to)} to ${shellQuoted(from)}: ${error.text}`);
      return 1;
    }
  });

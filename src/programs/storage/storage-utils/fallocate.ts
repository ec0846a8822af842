import { FileError, fileSize, setLength } from '../../../machine/files';
import { readQuantity } from '../../../machine/quantity';
import type { Program } from '../../../shell/process';
import { reserve } from '../../../storage/space';
import { harmless, optionList } from '../../kit/options';
import { truncateSize } from '../../kit/size';
import { withOptions } from '../../options';
import { absolute, changing, complain } from '../../system/coreutils/common';

/** fallocate: gives a file a size. */
export const fallocate: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-l, --length=VALUE',
      '-o, --offset=VALUE',
      'keep: -n, --keep-size',
      harmless('-v, --verbose', '-x, --posix'),
    ),
    async (options) => {
      const [file] = options.operands;
      const given = options.value('length');
      if (given === undefined) {
        await complain(process, 'no length argument specified');
        return 1;
      }
      const length = readQuantity(given, truncateSize);
      if (!length) {
        await complain(process, 'invalid length value specified');
        return 1;
      }
      if (file === undefined) {
        await complain(process, 'no filename specified');
        return 1;
      }
      try {
        process.transact((_, machine) => {
          const end = (readQuantity(options.value('offset') ?? '0', truncateSize) ?? 0) + length;
          const made = reserve(machine, absolute(process, file), end, changing(process));
          if (!options.has('keep') && fileSize(made) < end) setLength(made, end);
        });
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        const what = error.code === 'ENOSPC' ? 'fallocate failed' : `cannot open ${file}`;
        await complain(process, `${what}: ${error.text}`);
        return 1;
      }
      return 0;
    },
  );

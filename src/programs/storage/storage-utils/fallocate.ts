import { FileError, fileSize, setLength } from '../../../machine/files';
import { readQuantity } from '../../../machine/quantity';
import { flushLogsBefore } from '../../../shell/lazy-files';
import { reserve } from '../../../storage/space';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { truncateSize } from '../../kit/size';
import { gnu } from '../../options';
import { absolute, changing, complain } from '../../system/coreutils/common';

/** fallocate: gives a file a size. */
export const fallocate = program(
  gnu(
    optionList(
      '-l, --length=VALUE',
      '-o, --offset=VALUE',
      'keep: -n, --keep-size',
      harmless('-v, --verbose', '-x, --posix'),
    ),
  ),
  async (process, options) => {
    const [file] = options.operands;
    const given = options.value('length');
    if (given === undefined) return complain(process, 'no length argument specified');
    const length = readQuantity(given, truncateSize);
    if (!length) return complain(process, 'invalid length value specified');
    if (file === undefined) return complain(process, 'no filename specified');
    try {
      flushLogsBefore(process, length);
      process.transact((_, machine) => {
        const end = (readQuantity(options.value('offset') ?? '0', truncateSize) ?? 0) + length;
        const made = reserve(machine, absolute(process, file), end, changing(process));
        if (!options.has('keep') && fileSize(made) < end) setLength(made, end);
      });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const what = error.code === 'ENOSPC' ? 'fallocate failed' : `cannot open ${file}`;
      return complain(process, `${what}: ${error.text}`);
    }
    return 0;
  },
);

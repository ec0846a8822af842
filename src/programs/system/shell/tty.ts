import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';

export const tty: Program = (process) =>
  withOptions(
    process,
    optionList('-s, --silent, --quiet'),
    async (given) => {
      const silent = given.has('silent');
      if (process.stdin.isTerminal && process.tty) {
        if (!silent) await process.stdout.write(`${process.tty.path}\n`);
        return 0;
      }
      if (!silent) await process.stdout.write('not a tty\n');
      return 1;
    },
    { status: 2 },
  );

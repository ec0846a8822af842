import type { Program } from '../../../shell/process';
import { optionList, unsimulated } from '../../kit/options';
import { programName } from '../../kit/program';
import { withOptions } from '../../options';
import { complain } from './common';

export const basename: Program = (process) =>
  withOptions(
    process,
    optionList('-a, --multiple', '-s, --suffix=VALUE', unsimulated('-z, --zero')),
    async (options) => {
      if (options.operands.length === 0) {
        await complain(process, 'missing operand');
        await process.stderr.write(`Try '${programName(process)} --help' for more information.\n`);
        return 1;
      }
      const multiple = options.has('multiple') || options.has('suffix');
      const suffix = options.value('suffix') ?? (multiple ? '' : (options.operands[1] ?? ''));
      for (const operand of multiple ? options.operands : options.operands.slice(0, 1)) {
        const name = operand.replace(/\/+$/, '').replace(/^.*\//, '') || (operand.startsWith('/') ? '/' : '');
        await process.stdout.write(
          `${suffix !== '' && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name}\n`,
        );
      }
      return 0;
    },
  );

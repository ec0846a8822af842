import type { Program } from '../../../shell/process';
import { optionList, unsimulated } from '../../kit/options';
import { programName } from '../../kit/program';
import { withOptions } from '../../options';
import { complain } from './common';

export const dirname: Program = (process) =>
  withOptions(process, optionList(unsimulated('-z, --zero')), async (options) => {
    if (options.operands.length === 0) {
      await complain(process, 'missing operand');
      await process.stderr.write(`Try '${programName(process)} --help' for more information.\n`);
      return 1;
    }
    for (const operand of options.operands) {
      const trimmed = operand.replace(/\/+$/, '');
      const at = trimmed.lastIndexOf('/');
      const directory =
        at < 0
          ? trimmed === '' && operand.startsWith('/')
            ? '/'
            : '.'
          : trimmed.slice(0, at).replace(/\/+$/, '') || '/';
      await process.stdout.write(`${directory}\n`);
    }
    return 0;
  });

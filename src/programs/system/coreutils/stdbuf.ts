import type { Program } from '../../../shell/process';
import { harmless, optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { runWrapped } from '../shell/run';
import { missingOperand } from './common';

/** stdbuf: programs write at once here, so that nothing has to be set. */
export const stdbuf: Program = (process) =>
  withOptions(
    process,
    optionList(harmless('-i, --input=VALUE', '-o, --output=VALUE', '-e, --error=VALUE')),
    async (options) =>
      options.operands.length === 0 ? missingOperand(process) : runWrapped(process, options.operands),
    { stopAtOperand: true, status: 125 },
  );

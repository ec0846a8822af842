import type { Program } from '../../../shell/process';
import { harmless } from '../../kit/options';
import { withOptions } from '../../options';
import { runWrapped } from './run';

/** nice. Processes don't compete for a processor here, so the adjustment changes nothing. */
export const nice: Program = (process) =>
  withOptions(
    process,
    harmless('-n, --adjustment=N'),
    async ({ operands }) => {
      if (operands.length > 0) return runWrapped(process, operands);
      await process.stdout.write('0\n');
      return 0;
    },
    {
      status: 125,
      stopAtOperand: true,
      argv: process.argv.map((word, at) => (at === 1 && /^-[-+]?\d+$/.test(word) ? `-n${word.slice(1)}` : word)),
    },
  );

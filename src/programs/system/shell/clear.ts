import type { Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';

export const clear: Program = (process) =>
  withOptions(process, optionList('-x', harmless('-T TERM'), unsimulated('-V')), async (given) => {
    await process.stdout.write(`\x1b[H\x1b[2J${given.has('x') ? '' : '\x1b[3J'}`);
    return 0;
  });

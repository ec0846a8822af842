import type { Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';

export const pwd: Program = (process) =>
  withOptions(process, optionList(harmless('-L, --logical'), unsimulated('-P, --physical')), async () => {
    await process.stdout.write(`${process.cwd}\n`);
    return 0;
  });

import type { Program } from '../../../shell/process';
import { harmless, optionList } from '../../kit/options';
import { withOptions } from '../../options';

export const nproc: Program = (process) =>
  withOptions(process, optionList(harmless('--all'), '--ignore=N'), async (given) => {
    await process.stdout.write(`${Math.max(1, process.machine.cpus - (Number(given.value('ignore')) || 0))}\n`);
    return 0;
  });

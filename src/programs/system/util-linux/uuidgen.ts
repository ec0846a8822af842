import { randomUuid } from '../../../kernel/random';
import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';

export const uuidgen: Program = (process) =>
  withOptions(process, optionList('-r, --random', '-t, --time'), async () => {
    await process.stdout.write(`${process.transact((world) => randomUuid(world))}\n`);
    return 0;
  });

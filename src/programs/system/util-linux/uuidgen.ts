import { randomUuid } from '../../../kernel/random';
import type { Program } from '../../../shell/process';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { withOptions } from '../../options';

export const uuidgen: Program = (process) =>
  withOptions(process, optionList(harmless('-r, --random'), unsimulated('-t, --time')), async () => {
    await process.stdout.write(`${process.transact((world) => randomUuid(world))}\n`);
    return 0;
  });

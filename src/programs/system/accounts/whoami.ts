import type { Program } from '../../../shell/process';
import { withOptions } from '../../options';
import { userName } from '../coreutils/accounts';

export const whoami: Program = (process) =>
  withOptions(process, [], async () => {
    await process.stdout.write(`${userName(process.machine, process.credentials.uid)}\n`);
    return 0;
  });

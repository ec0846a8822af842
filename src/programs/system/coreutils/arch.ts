import type { Program } from '../../../shell/process';
import { withOptions } from '../../options';

export const arch: Program = (process) =>
  withOptions(process, [], async () => {
    await process.stdout.write('x86_64\n');
    return 0;
  });

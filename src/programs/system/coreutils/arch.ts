import type { Program } from '../../../shell/process';

export const arch: Program = async (process) => {
  await process.stdout.write('x86_64\n');
  return 0;
};

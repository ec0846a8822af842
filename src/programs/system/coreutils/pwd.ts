import type { Program } from '../../../shell/process';

export const pwd: Program = async (process) => {
  await process.stdout.write(`${process.cwd}\n`);
  return 0;
};

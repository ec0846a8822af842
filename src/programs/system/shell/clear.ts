import type { Program } from '../../../shell/process';

export const clear: Program = async (process) => {
  await process.stdout.write('\x1b[H\x1b[2J\x1b[3J');
  return 0;
};

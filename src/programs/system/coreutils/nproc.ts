import type { Program } from '../../../shell/process';

export const nproc: Program = async (process) => {
  await process.stdout.write(`${process.machine.cpus}\n`);
  return 0;
};

import type { Program } from '../../../shell/process';

export const domainname: Program = async (process) => {
  await process.stdout.write('(none)\n');
  return 0;
};

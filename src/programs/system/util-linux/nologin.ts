import type { Program } from '../../../shell/process';

/** nologin: the shell of accounts that nobody logs in to. */
export const nologin: Program = async (process) => {
  await process.stdout.write('This account is currently not available.\n');
  return 1;
};

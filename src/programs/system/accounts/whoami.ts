import type { Program } from '../../../shell/process';
import { userName } from '../coreutils/accounts';

export const whoami: Program = async (process) => {
  await process.stdout.write(`${userName(process.machine, process.credentials.uid)}\n`);
  return 0;
};

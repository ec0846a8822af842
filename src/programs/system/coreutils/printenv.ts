import { entryOf } from '../../../kernel/records';
import type { Program } from '../../../shell/process';

export const printenv: Program = async (process) => {
  const names = process.argv.slice(1);
  if (names.length === 0) {
    for (const [name, value] of Object.entries(process.env)) await process.stdout.write(`${name}=${value}\n`);
    return 0;
  }
  let status = 0;
  for (const name of names) {
    const value = entryOf(process.env, name);
    if (value === undefined) status = 1;
    else await process.stdout.write(`${value}\n`);
  }
  return status;
};

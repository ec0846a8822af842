import type { Program } from '../../../shell/process';
import { runWrapped } from './run';

export const nice: Program = async (process) => {
  const argv = process.argv.slice(1);
  if (/^-n$|^--adjustment$/.test(argv[0] ?? '')) argv.splice(0, 2);
  else if (/^-n?-?\d+$|^--adjustment=/.test(argv[0] ?? '')) argv.shift();
  if (argv.length === 0) {
    await process.stdout.write('0\n');
    return 0;
  }
  return runWrapped(process, argv);
};

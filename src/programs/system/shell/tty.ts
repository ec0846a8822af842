import type { Program } from '../../../shell/process';

export const tty: Program = async (process) => {
  const silent = process.argv.slice(1).some((arg) => /^(-s|--silent|--quiet)$/.test(arg));
  if (process.stdin.isTerminal && process.tty) {
    if (!silent) await process.stdout.write(`${process.tty.path}\n`);
    return 0;
  }
  if (!silent) await process.stdout.write('not a tty\n');
  return 1;
};

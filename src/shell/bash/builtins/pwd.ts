import { realPath } from '../../../machine/files';
import type { Builtin } from '../shell';

export const pwd: Builtin = async (shell, args) => {
  const bad = args.find((arg) => arg.startsWith('-') && !/^-[LP]*$/.test(arg));
  if (bad) {
    await shell.error(`pwd: ${bad.slice(0, 2)}: invalid option`);
    await shell.writeError('pwd: usage: pwd [-LP]\n');
    return 2;
  }
  const physical = args.some((arg) => arg.includes('P'));
  const path = physical ? realPath(shell.process.machine, shell.process.cwd) : shell.process.cwd;
  await shell.print(`${path}\n`);
  return 0;
};

import type { Builtin } from '../shell';

export const caller: Builtin = async (shell) => {
  const frame = shell.callStack[shell.callStack.length - 1];
  if (!frame) return 1;
  await shell.print(`${frame.line} ${shell.source.command ? 'NULL' : shell.name}\n`);
  return 0;
};

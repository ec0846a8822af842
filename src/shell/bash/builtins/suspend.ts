import type { Builtin } from '../shell';

export const suspend: Builtin = async (shell) => {
  if (shell.login) {
    await shell.error('suspend: cannot suspend a login shell');
    return 1;
  }
  if (!shell.options.has('monitor')) {
    await shell.error('suspend: cannot suspend: no job control');
    return 1;
  }
  shell.running.signal('STOP');
  await shell.process.pass();
  return 0;
};

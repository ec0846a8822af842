import type { Builtin } from '../shell';
import { exit } from './exit';

export const logout: Builtin = async (shell, args) => {
  if (!shell.login) {
    await shell.error("logout: not login shell: use `exit'");
    return 1;
  }
  return exit(shell, args);
};

import { lazyGroup, type Manifest } from '../../kit/family';

/** Pagers, terminal settings, and commands that run other commands. `bash` and `sh` are in src/shell. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'clear env less more nice nohup reset setsid sleep stty timeout tput tty watch which xargs',
    async () => (await import('./programs')).programs,
  ),
  completions: lazyGroup(
    'cd chage chgrp chown id kill killall mkdir passwd pgrep pidof pkill pushd rmdir su userdel usermod',
    async () => (await import('./completion')).completions,
  ),
};

import { lazyGroup, type Manifest } from '../../kit/family';

/** Programs around processes and terminals. `bash` and `sh` are the shell's own. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'clear env kill killall less more nice nohup pgrep pidof pkill ps reset runuser setsid sleep stty su sudo timeout ' +
      'top tput tty visudo watch which xargs',
    async () => (await import('./programs')).programs,
  ),
  completions: lazyGroup(
    'cd chage chgrp chown id kill killall mkdir passwd pgrep pidof pkill pushd rmdir su userdel usermod',
    async () => (await import('./completion')).completions,
  ),
};

import { lazyGroup, type Manifest } from '../../kit/family';

/** Listing, measuring and signalling processes: procps-ng, psmisc and util-linux. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'flock free fuser kill killall pgrep pidof pkill ps pstree pwdx renice top uptime vmstat w',
    async () => (await import('./programs')).programs,
  ),
};

import { lazyGroup, type Manifest } from '../../kit/family';

/** What processes do, hold and wait for: procps-ng, psmisc and util-linux. */
export const manifest: Manifest = {
  programs: lazyGroup('flock fuser pstree pwdx renice vmstat', async () => (await import('./programs')).programs),
};

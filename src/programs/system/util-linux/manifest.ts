import { lazyGroup, type Manifest } from '../../kit/family';

/** Tools of util-linux that concern neither disks nor processes. */
export const manifest: Manifest = {
  programs: lazyGroup(
    'cal col colrm getopt logger nologin rename uuidgen whereis',
    async () => (await import('./programs')).programs,
  ),
};

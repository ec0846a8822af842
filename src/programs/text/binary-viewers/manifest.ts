import { lazyGroup, type Manifest } from '../../kit/family';

/** Viewers for binary files. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup('hexdump od strings xxd', async () => (await import('./programs')).programs),
};

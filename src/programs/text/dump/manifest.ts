import { lazyGroup, type Manifest } from '../../kit/family';

/** What shows files byte by byte. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup('hexdump od strings xxd', async () => (await import('./programs')).programs),
};

import { lazyGroup, type Manifest } from '../../kit/family';

export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup('cmp diff diff3 patch sdiff', async () => (await import('./programs')).programs),
};

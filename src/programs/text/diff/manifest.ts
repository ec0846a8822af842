import { type Manifest, together } from '../../kit/family';

export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: together('cmp diff diff3 patch sdiff', async () => (await import('./programs')).programs),
};

import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { bc: { load: async () => (await import('./bc')).bc } },
};

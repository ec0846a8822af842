import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { nginx: { load: async () => (await import('./nginx')).nginx } },
  services: [{ packages: ['nginx'], load: () => import('./services') }],
};

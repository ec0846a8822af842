import type { Manifest } from '../../kit/family';

/** The ticket manager of clusters on several sites. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { boothd: { load: async () => (await import('./booth')).booth } },
  services: [{ packages: ['booth-core', 'booth'], load: () => import('./services') }],
};

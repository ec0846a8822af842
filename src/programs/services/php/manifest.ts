import type { Manifest } from '../../kit/family';

/** PHP, as far as WordPress and a test page need it. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { php: { load: async () => (await import('./php')).php } },
  services: [{ packages: ['php-fpm'], load: () => import('./services') }],
};

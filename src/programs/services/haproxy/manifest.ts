import type { Manifest } from '../../kit/family';

export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { haproxy: { load: async () => (await import('./haproxy')).haproxy } },
  services: [{ packages: ['haproxy'], load: () => import('./services') }],
};

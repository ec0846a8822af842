import type { Manifest } from '../../kit/family';

/** The application for which students write a resource agent. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { stockd: { load: async () => (await import('./stockd')).stockd } },
  services: [{ packages: ['stockd'], load: () => import('./services') }],
};

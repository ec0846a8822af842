import type { Manifest } from '../../kit/family';

/** Tomcat and its resource agent. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  services: [
    { packages: ['tomcat'], load: () => import('./services') },
    { packages: ['resource-agents'], load: () => import('./agent') },
  ],
};

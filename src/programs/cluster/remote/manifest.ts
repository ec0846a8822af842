import type { Manifest } from '../../kit/family';

/** Pacemaker Remote's daemon. Its package is listed with Pacemaker's. */
export const manifest: Manifest = {
  services: [{ packages: ['pacemaker-remote'], load: () => import('./services') }],
};

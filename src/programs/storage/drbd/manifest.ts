import type { Manifest } from '../../kit/family';

/** DRBD: a block device with a copy on each of two machines. The kernel's part is storage/drbd. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    drbdadm: { load: async () => (await import('./drbdadm')).drbdadm },
    drbdsetup: { load: async () => (await import('./drbdsetup')).drbdsetup },
  },
  services: [{ packages: ['drbd9x-utils', 'drbd-utils'], load: () => import('./services') }],
};

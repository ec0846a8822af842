import type { Manifest } from '../../kit/family';

/** Machines that reset themselves: sbd, its watchdog and its message slots on shared disks. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { sbd: { load: async () => (await import('./command')).sbd } },
  services: [{ packages: ['sbd'], load: () => import('./services') }],
};

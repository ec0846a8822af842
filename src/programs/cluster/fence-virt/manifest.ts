import type { Manifest } from '../../kit/family';

/** Fencing of virtual machines by a daemon on their host, which they ask by multicast. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    fence_xvm: { load: async () => (await import('./fence-xvm')).fenceXvm },
    fence_virtd: { load: async () => (await import('./fence-virtd')).fenceVirtd },
  },
  services: [{ packages: ['fence-virtd'], load: () => import('./services') }],
};

import type { Manifest } from '../../kit/family';

/** Management boards: ipmitool, and virtual ones for the guests of a hypervisor. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ipmitool: { load: async () => (await import('./ipmitool')).ipmitool },
    vbmc: { load: async () => (await import('./vbmc')).vbmc },
    vbmcd: { load: async () => (await import('./vbmcd')).vbmcd },
  },
  services: [{ packages: ['python3-virtualbmc'], load: () => import('./services') }],
};

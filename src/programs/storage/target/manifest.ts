import type { Manifest } from '../../kit/family';

/** The tools of the kernel's SCSI target. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    targetcli: { load: async () => (await import('./targetcli')).targetcli },
    targetclid: { load: async () => (await import('./targetclid')).targetclid },
    targetctl: { load: async () => (await import('./targetctl')).targetctl },
  },
  services: [{ packages: ['resource-agents', 'keepalived'], load: () => import('./services') }],
};

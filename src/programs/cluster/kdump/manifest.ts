import type { Manifest } from '../../kit/family';

/** Crash dumps, and the fence agent that takes a dumping node for fenced. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    fence_kdump: { load: async () => (await import('./fence-kdump')).fenceKdump },
    fence_kdump_send: { load: async () => (await import('./fence-kdump-send')).fenceKdumpSend },
    kdumpctl: { load: async () => (await import('./kdumpctl')).kdumpctl },
  },
  services: [{ packages: ['kexec-tools'], load: () => import('./services') }],
};

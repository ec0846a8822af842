import { type Manifest, together } from '../../kit/family';

/** firewalld. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { 'firewall-cmd': { load: async () => (await import('./firewall-cmd')).firewallCmd } },
  completions: together('firewall-cmd', async () => (await import('./completion')).completions),
  services: [{ packages: ['firewalld'], load: () => import('./services') }],
};

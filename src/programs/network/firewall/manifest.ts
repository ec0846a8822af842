import { lazyGroup, type Manifest } from '../../kit/family';

/** firewalld. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { 'firewall-cmd': { load: async () => (await import('./firewall-cmd')).firewallCmd } },
  completions: lazyGroup('firewall-cmd', async () => (await import('./completion')).completions),
  services: [{ packages: ['firewalld'], load: () => import('./services') }],
};

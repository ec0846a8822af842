import { lazyGroup, type Manifest } from '../../kit/family';

/** The command lines of the kernel's packet filter. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...lazyGroup(
      'iptables ip6tables iptables-save iptables-restore',
      async () => (await import('./programs')).programs,
    ),
    nft: { load: async () => (await import('./nft/nft')).nft },
  },
};

import { lazyGroup, type Manifest } from '../../kit/family';

/** The membership daemon and its tools. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    'corosync corosync-cfgtool corosync-cmapctl corosync-cpgtool corosync-keygen corosync-quorumtool',
    async () => (await import('./programs')).programs,
  ),
  services: [{ packages: ['corosync'], load: () => import('./services') }],
};

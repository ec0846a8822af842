import { lazyGroup, type Manifest } from '../../kit/family';

/** The quorum device: its daemon on cluster nodes, the one that decides for them, and their tools. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    'corosync-qdevice corosync-qdevice-net-certutil corosync-qdevice-tool corosync-qnetd corosync-qnetd-certutil corosync-qnetd-tool',
    async () => (await import('./programs')).programs,
  ),
  services: [{ packages: ['corosync-qdevice', 'corosync-qnetd'], load: () => import('./services') }],
};

import type { Manifest } from '../../kit/family';

/** NFS: the server, its clients, and the agents that move it about. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    exportfs: { load: async () => (await import('./exportfs')).exportfs },
    'mount.nfs': { load: async () => (await import('./mount.nfs')).mountNfs },
    nfsstat: { load: async () => (await import('./nfsstat')).nfsstat },
    'rpc.nfsd': { load: async () => (await import('./rpc.nfsd')).rpcNfsd },
    rpcinfo: { load: async () => (await import('./rpcinfo')).rpcinfo },
    showmount: { load: async () => (await import('./showmount')).showmount },
    'sm-notify': { load: async () => (await import('./sm-notify')).smNotify },
  },
  services: [
    { packages: ['rpcbind', 'nfs-utils'], load: () => import('./services') },
    { packages: ['resource-agents'], load: () => import('./agents/services') },
  ],
};

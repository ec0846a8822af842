import type { Manifest } from '../../kit/family';

/** The iSCSI initiator. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    iscsiadm: { load: async () => (await import('./iscsiadm')).iscsiadm },
    'iscsi-iname': { load: async () => (await import('./iscsi-iname')).iname },
  },
  completions: { iscsiadm: { load: async () => (await import('./completion')).iscsiadm } },
  services: [{ packages: ['iscsi-initiator-utils', 'open-iscsi'], load: () => import('./services') }],
};

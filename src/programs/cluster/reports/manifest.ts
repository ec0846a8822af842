import type { Manifest } from '../../kit/family';

/** What gathers logs and configurations for somebody who is to help. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    crm_report: { load: async () => (await import('./crm-report')).crmReport },
    sos: { load: async () => (await import('./sos')).sos },
  },
};

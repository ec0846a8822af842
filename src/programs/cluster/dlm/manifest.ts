import type { Manifest } from '../../kit/family';

/** The distributed lock manager, and GFS2, which takes its locks. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    dlm_controld: { load: async () => (await import('./dlm-controld')).dlmControld },
    dlm_tool: { load: async () => (await import('./dlm-tool')).dlmTool },
  },
  services: [
    { packages: ['dlm', 'dlm-controld', 'gfs2-utils'], load: () => import('./services') },
    { packages: ['pacemaker'], load: () => import('./agent') },
  ],
};

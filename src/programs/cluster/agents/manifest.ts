import { AGENT_PROGRAM } from '../../../agents/files/program';
import type { Manifest } from '../../kit/family';

/** Resource agents: as programs, where somebody runs them by hand, and as what the cluster's executor calls. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    [AGENT_PROGRAM]: { load: async () => (await import('./ocf-agent')).ocfAgent },
    'ocf-tester': { load: async () => (await import('./ocf-tester')).ocfTester },
  },
  services: [{ packages: ['pacemaker', 'resource-agents'], load: () => import('./services') }],
};

import { lazyGroup, type Manifest } from '../../kit/family';

/** What the cluster would do. */
export const manifest: Manifest = {
  programs: lazyGroup('crm_simulate', async () => (await import('./index')).programs),
};

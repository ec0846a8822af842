import { type Manifest, together } from '../../kit/family';

/** What the cluster would do. */
export const manifest: Manifest = {
  programs: together('crm_simulate', async () => (await import('./index')).programs),
};

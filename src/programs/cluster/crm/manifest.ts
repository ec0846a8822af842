import { lazyGroup, type Manifest } from '../../kit/family';

/** Pacemaker and its own command line tools. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    'attrd_updater cibadmin crm_attribute crm_diff crm_error crm_failcount crm_master crm_mon crm_node crm_resource crm_rule ' +
      'crm_shadow crm_standby crm_ticket crm_verify crmadmin iso8601 pacemakerd stonith_admin',
    async () => (await import('./programs')).programs,
  ),
  services: [{ packages: ['pacemaker'], load: () => import('./services') }],
};

import { live, type ProgramTable } from '../../../shell/process';
import { crmMon } from './crm-mon';
import { crmResource } from './crm-resource';

const ONE_SHOT = /^(-[a-zA-Z]*1|--one-shot|--as-xml|--output-as|-X|-[a-zA-Z]*x|--xml-file)/;

/** Pacemaker's command line tools, by the names of their executables. The two that most pcs commands run load with the table. */
export const programs: ProgramTable = {
  attrd_updater: { load: async () => (await import('./attrd-updater')).attrdUpdater },
  cibadmin: { load: async () => (await import('./cibadmin')).cibadmin },
  crm_attribute: { load: async () => (await import('./crm-attribute')).crmAttribute },
  crm_diff: { load: async () => (await import('./crm-diff')).crmDiff },
  crm_error: { load: async () => (await import('./crm-error')).crmError },
  crm_failcount: { load: async () => (await import('./crm-failcount')).crmFailcount },
  crm_mon: live(crmMon, (argv) => !argv.some((word) => ONE_SHOT.test(word))),
  crm_node: { load: async () => (await import('./crm-node')).crmNode },
  crm_resource: crmResource,
  crm_rule: { load: async () => (await import('./crm-rule')).crmRule },
  crm_shadow: { load: async () => (await import('./crm-shadow')).crmShadow },
  crm_master: { load: async () => (await import('./crm-master')).crmMaster },
  crm_standby: { load: async () => (await import('./crm-standby')).crmStandby },
  crm_ticket: { load: async () => (await import('./crm-ticket')).crmTicket },
  crm_verify: { load: async () => (await import('./crm-verify')).crmVerify },
  crmadmin: { load: async () => (await import('./crmadmin')).crmadmin },
  iso8601: { load: async () => (await import('./iso8601')).iso8601 },
  pacemakerd: { load: async () => (await import('./pacemakerd')).pacemakerd },
  stonith_admin: { load: async () => (await import('./stonith-admin')).stonithAdmin },
};

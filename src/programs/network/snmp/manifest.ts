import type { Manifest } from '../../kit/family';

/** SNMP traps, as far as alerts need them: one program that sends, one that logs. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: { snmptrap: { load: async () => (await import('./snmptrap')).snmptrap } },
  services: [{ packages: ['net-snmp'], load: () => import('./snmptrapd') }],
};

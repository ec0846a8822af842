import { namesIn } from '../../kernel/support';

/** The fence agents of cluster-glue, as `stonith -L` lists them on Debian 12. None is simulated. */
export const GLUE_PLUGINS: readonly string[] = [
  ...namesIn(`apcmaster apcmastersnmp apcsmart baytech bladehpi cyclades drac3 ibmhmc ipmilan meatware null nw_rpc100s
    rcd_serial rps10 ssh suicide wti_mpc wti_nps`),
  ...namesIn(`drac5 dracmc-telnet hetzner hmchttp ibmrsa ibmrsa-telnet ipmi ippower9258 kdumpcheck libvirt nut rackpdu
    riloe sbd ssh vcenter vmware xen0 xen0-ha`).map((name) => `external/${name}`),
];

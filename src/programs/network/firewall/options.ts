import { harmless, type Option, optionList } from '../../kit/options';

const flags = (names: string) => optionList(...names.split(' ').map((name) => `--${name}`));
const valued = (names: string) => optionList(...names.split(' ').map((name) => `--${name}=VALUE`));
/** Options that exclude each other. */
const alone = (options: readonly Option[]) => options.map((option) => ({ ...option, group: 'alone' }));

/** Every option of firewall-cmd. */
export const OPTIONS: readonly Option[] = [
  ...optionList('-h, --help', '-V, --version', '-q, --quiet', harmless('-v, --verbose'), '--permanent'),
  ...alone(
    flags(
      'state reload complete-reload runtime-to-permanent check-config panic-on panic-off query-panic get-default-zone get-zones get-services get-icmptypes get-active-zones list-all-zones get-log-denied get-ipset-types get-policies get-active-policies list-all-policies query-lockdown',
    ),
  ),
  ...alone(
    valued(
      'set-default-zone new-zone delete-zone new-service delete-service info-zone info-service path-zone path-service info-policy info-ipset info-icmptype get-zone-of-interface get-zone-of-source set-log-denied',
    ),
  ),
  ...valued('zone policy timeout service set-target set-short set-description set-priority'),
  ...valued('new-policy delete-policy new-ipset delete-ipset ipset type family option'),
  ...valued('add-entry remove-entry query-entry add-entries-from-file remove-entries-from-file'),
  ...flags('get-ipsets get-entries list-ingress-zones list-egress-zones get-priority'),
  ...valued('add-ingress-zone remove-ingress-zone query-ingress-zone'),
  ...valued('add-egress-zone remove-egress-zone query-egress-zone'),
  ...flags(
    'list-all list-services list-ports list-protocols list-source-ports list-icmp-blocks list-forward-ports list-rich-rules list-interfaces list-sources get-target get-ports',
  ),
  ...flags('add-masquerade remove-masquerade query-masquerade add-forward remove-forward query-forward'),
  ...flags('add-icmp-block-inversion remove-icmp-block-inversion query-icmp-block-inversion get-short get-description'),
  ...valued('add-service remove-service query-service add-port remove-port query-port'),
  ...valued('add-protocol remove-protocol query-protocol add-source-port remove-source-port query-source-port'),
  ...valued('add-icmp-block remove-icmp-block query-icmp-block add-rich-rule remove-rich-rule query-rich-rule'),
  ...valued('add-forward-port remove-forward-port query-forward-port'),
  ...valued(
    'add-interface remove-interface query-interface change-interface change-zone add-source remove-source query-source change-source',
  ),
];

import { iptables } from './iptables/iptables';
import { iptablesRestore } from './iptables-restore';
import { iptablesSave } from './iptables-save';

export const programs = {
  iptables: iptables('ip'),
  ip6tables: iptables('ip6'),
  'iptables-save': iptablesSave,
  'iptables-restore': iptablesRestore,
};

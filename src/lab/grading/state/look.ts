import { quoteIfNeeded } from '../../../shell/bash/quote';

/** By the beginning of a machine's key. `NAME` stands for the key's second word. */
const OF_MACHINES: readonly (readonly [key: RegExp, command: string])[] = [
  [/^hostname/, 'hostnamectl'],
  [/^package /, 'rpm -q NAME'],
  [/^service /, 'systemctl status NAME'],
  [/^firewall .* in \S+ permanent$/, 'firewall-cmd --permanent --list-all-zones'],
  [/^firewall .* in \S+$/, 'firewall-cmd --list-all-zones'],
  [/^firewall .* permanent$/, 'firewall-cmd --permanent --list-all'],
  [/^firewall /, 'firewall-cmd --list-all'],
  [/^user \S+ password$/, 'getent shadow NAME'],
  [/^user \S+ (home|shell)$/, 'getent passwd NAME'],
  [/^user /, 'id NAME'],
  [/^group /, 'getent group NAME'],
  [/^file \S+ (line|digest) /, 'cat NAME'],
  [/^file /, 'ls -ld NAME'],
  [/^node fencing /, 'pcs stonith level'],
  [/^node utilization /, 'pcs node utilization'],
  [/^node /, 'pcs node attribute'],
  [/^volume \S+ disks$/, 'pvs'],
  [/^volume \S+ size$/, 'lvs'],
  [/^volume /, 'lsblk -f'],
  [/^mount /, 'findmnt NAME'],
  [/^export \S+ permanent$/, 'cat /etc/exports'],
  [/^export /, 'exportfs -v'],
  [/^target \S+($| (lun|portal) | acl \S+$)/, 'targetcli ls'],
];

/** The command that shows a machine's entry, if a single one does. */
export const machineLook = (key: string): string | undefined =>
  OF_MACHINES.find(([pattern]) => pattern.test(key))?.[1].replace('NAME', () => quoteIfNeeded(key.split(' ')[1] ?? ''));

/** The command that shows an entry of the cluster or a resource. */
export const clusterLook = (key: string): string => (key.startsWith('acl ') ? 'pcs acl' : 'pcs config');

import type { Machine } from '../../world/machine';
import { readFileIfThere } from '../files';

/** The SELinux booleans that have an effect in the simulation. All are off by default. */
export const BOOLEANS = [
  'haproxy_connect_any',
  'httpd_can_network_connect',
  'httpd_can_network_connect_db',
  'httpd_use_nfs',
] as const;

export type BooleanName = (typeof BOOLEANS)[number];

export const ENFORCE = '/sys/fs/selinux/enforce';

/** The files that hold an SELinux boolean's runtime value and its persistent value. */
export const booleanFiles = (name: string) => [
  `/sys/fs/selinux/booleans/${name}`,
  `/var/lib/selinux/targeted/active/booleans/${name}`,
];

export function isOn(machine: Machine, name: string): boolean {
  const [present, lasting] = booleanFiles(name).map((path) => readFileIfThere(machine, path));
  return (present ?? lasting)?.startsWith('1') ?? false;
}

/** Lists the domains that `semanage permissive` has exempted, one on each line. */
export const PERMISSIVE_TYPES = '/var/lib/selinux/targeted/active/permissive_types';

export const permissiveTypes = (machine: Machine): string[] =>
  readFileIfThere(machine, PERMISSIVE_TYPES)?.match(/\S+/g) ?? [];

/** Returns the current SELinux mode. If a domain is given, its own permissive setting is taken into account. */
export function modeOf(machine: Machine, domain = ''): 'enforcing' | 'permissive' | 'disabled' {
  const value = readFileIfThere(machine, ENFORCE);
  if (value === undefined) return 'disabled';
  return value.trim() === '1' && !permissiveTypes(machine).includes(domain) ? 'enforcing' : 'permissive';
}

/** Returns the SELinux mode configured for the next boot. */
export const configuredMode = (machine: Machine): string =>
  /^SELINUX=(\w+)/m.exec(readFileIfThere(machine, '/etc/selinux/config') ?? '')?.[1] ?? 'enforcing';

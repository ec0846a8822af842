/** The commands with which a mutant spoils a cluster. One that isn't installed would change nothing, and so go unnoticed. */
import { entryOf } from '../../../kernel/records';
import type { Machine } from '../../../world/machine';

export const hasPackage = (machine: Machine, name: string): boolean => entryOf(machine.packages, name) !== undefined;

const PCS = {
  setProperty: (setting: string) => `pcs property set ${setting}`,
  standby: 'pcs node standby',
  disableCluster: 'pcs cluster disable',
  updateDevice: (id: string, name: string, value: string) => `pcs stonith update ${id} '${name}=${value}'`,
  disableDevice: (id: string) => `pcs stonith disable ${id}`,
  disable: (id: string) => `pcs resource disable ${id}`,
  unmanage: (id: string) => `pcs resource unmanage ${id}`,
  spoilOperations: (id: string) => [
    `pcs resource op remove ${id} monitor`,
    `pcs resource update ${id} op stop timeout=100s on-fail=ignore`,
  ],
  ban: (id: string, node: string) => `pcs resource ban ${id} ${node}`,
  avoid: (id: string, nodes: readonly string[]) => `pcs constraint location ${id} avoids ${nodes.join(' ')}`,
};

export type ClusterShell = typeof PCS;

const CRM: ClusterShell = {
  setProperty: (setting) => `crm configure property ${setting}`,
  standby: 'crm node standby',
  disableCluster: 'systemctl disable corosync pacemaker',
  updateDevice: (id, name, value) => `crm resource param ${id} set ${name} '${value}'`,
  disableDevice: (id) => `crm resource stop ${id}`,
  disable: (id) => `crm resource stop ${id}`,
  unmanage: (id) => `crm resource unmanage ${id}`,
  // crm changes an operation only in an editor.
  spoilOperations: (id) => [`cibadmin --delete-all --force --xpath "//primitive[@id='${id}']//op[@name='monitor']"`],
  ban: (id, node) => `crm resource ban ${id} ${node}`,
  avoid: (id, nodes) => nodes.map((node) => CRM.ban(id, node)).join('; '),
};

export function clusterShellOn(machine: Machine): ClusterShell | undefined {
  if (hasPackage(machine, 'pcs')) return PCS;

  return hasPackage(machine, 'crmsh') ? CRM : undefined;
}

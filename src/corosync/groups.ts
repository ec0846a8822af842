/** Closed process groups (cpg): finds the processes of a machine that belong to each group. */
import type { Machine } from '../world/machine';

/** Pacemaker's daemons and their cpg group names, in the order in which they join. */
const GROUPS: readonly (readonly [daemon: string, group: string])[] = [
  ['pacemaker-based', 'cib'],
  ['pacemaker-fenced', 'stonith-ng'],
  ['pacemaker-attrd', 'attrd'],
  ['pacemaker-controld', 'crmd'],
];

export interface GroupMember {
  group: string;
  pid: number;
}

/** Group members among the processes of a machine, in the order in which they joined. */
export function groupMembers(machine: Machine): GroupMember[] {
  const processes = Object.values(machine.processes);
  return GROUPS.flatMap(([daemon, group]) => {
    const process = processes.find((each) => each.unit === 'pacemaker.service' && each.command.endsWith(`/${daemon}`));
    return process ? [{ group, pid: process.pid }] : [];
  });
}

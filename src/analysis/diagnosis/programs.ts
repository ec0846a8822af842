import { fenceTypes, ocfTypes, unitPurpose, unitTypes } from '../../agents/installed';
import { exists } from '../../machine/files';
import type { Agent } from '../../pacemaker/scheduler/model/history';
import type { Machine } from '../../world/machine';
import { unitFacts } from '../facts/units';
import { type Cause, on } from './cause';
import { firstCure } from './experiment';
import { cannotStart, type Start } from './start';

const NFS = { path: '/usr/sbin/exportfs', packages: 'nfs-utils' };

/** What some agents run. The agents are installed with the cluster, but these programs are not. */
const PROGRAMS = new Map([
  ['nfsserver', NFS],
  ['exportfs', NFS],
  ['nfsnotify', NFS],
  ['controld', { path: '/usr/sbin/dlm_controld', packages: '--enablerepo=resilientstorage dlm' }],
  ['VirtualDomain', { path: '/usr/bin/virsh', packages: 'libvirt qemu-kvm' }],
  ['lvmlockd', { path: '/usr/sbin/lvmlockd', packages: 'lvm2-lockd' }],
]);

export function installedTypes(machine: Machine, { class: standard, provider }: Agent): string[] | undefined {
  if (standard === 'ocf') return ocfTypes(machine, provider ?? '');
  if (standard === 'stonith') return [...fenceTypes(machine), 'fence_watchdog'];
  return standard === 'systemd' ? unitTypes(machine) : undefined;
}

export const lacksAgent = (machine: Machine, agent: Agent): boolean =>
  agent.class === 'systemd'
    ? unitPurpose(machine, agent.type) === undefined && !unitFacts(machine, agent.type).masked
    : installedTypes(machine, agent)?.includes(agent.type) === false;

export function missingProgram(machine: Machine, agent: string) {
  const program = PROGRAMS.get(agent);
  return program && !exists(machine, program.path) ? program : undefined;
}

/** The program that a resource's agent runs is not installed on a machine. */
export async function programCauses(start: Start): Promise<Cause[]> {
  const { world, primitive, machine } = start;
  const program = primitive.class === 'ocf' ? missingProgram(machine, primitive.type) : undefined;
  if (!program) return [];
  const { path, packages } = program;
  const install = on(machine, `dnf install -y ${packages} && pcs resource cleanup ${primitive.id}`);
  const fix = await firstCure(world, [install], (after) => exists(after.machines[machine.name] as Machine, path));
  const why = {
    ko: `에이전트가 실행하는 프로그램(${path})이 설치되어 있지 않습니다.`,
    en: `Its agent needs ${path}, which is not installed there.`,
  };
  return [{ ...cannotStart('program-missing', start, why, fix), look: on(machine, `ls -l ${path}`) }];
}

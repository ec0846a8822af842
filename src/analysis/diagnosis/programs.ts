import { exists } from '../../machine/files';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Primitive } from '../facts/primitives';
import { type Cause, on } from './cause';
import { firstCure } from './experiment';
import { cannotStart } from './parameters';

const NFS = { path: '/usr/sbin/exportfs', packages: 'nfs-utils' };

/** What storage agents run. The agents are installed with the cluster, but these programs are not. */
const PROGRAMS = new Map([
  ['nfsserver', NFS],
  ['exportfs', NFS],
  ['nfsnotify', NFS],
  ['controld', { path: '/usr/sbin/dlm_controld', packages: '--enablerepo=resilientstorage dlm' }],
  ['lvmlockd', { path: '/usr/sbin/lvmlockd', packages: 'lvm2-lockd' }],
]);

export const programOf = (agent: string) => PROGRAMS.get(agent);

/** The program that a resource's agent runs is not installed on a machine. */
export async function programCauses(world: World, primitive: Primitive, machine: Machine): Promise<Cause[]> {
  const program = primitive.class === 'ocf' ? programOf(primitive.type) : undefined;
  if (!program || exists(machine, program.path)) return [];
  const { path, packages } = program;
  const install = on(machine, `dnf install -y ${packages} && pcs resource cleanup ${primitive.id}`);
  const fix = await firstCure(world, [install], (after) => exists(after.machines[machine.name] as Machine, path));
  const why = {
    ko: `에이전트가 실행하는 프로그램(${path})이 설치되어 있지 않습니다.`,
    en: `Its agent needs ${path}, which is not installed there.`,
  };
  return [{ ...cannotStart('program-missing', primitive, machine, why, fix), look: on(machine, `ls -l ${path}`) }];
}

import { record } from '../../kernel/history';
import { RESOURCE_KILLED, resourceOf } from '../judge/kills';
import { holderOf } from '../judge/roles';
import type { Fork } from './fork';
import type { Skip } from './skip';
import { machinesOf } from './topology';

/** A primitive dies without the cluster being told: the promoted instance, if there is one. */
export async function kill(fork: Fork, resource: string): Promise<Skip | null> {
  const { topology } = fork.baseline;
  const holder = holderOf(machinesOf(topology, fork.world), resource);
  if (!holder) return 'gone';
  const machine = holder.name;
  fork.tell({ ko: `${machine}에서 ${resource} 강제 종료`, en: `${resource} is killed on ${machine}` });
  if (!fork.inject({ kind: 'process', machine, resource, action: 'kill' }) && !(await stop(fork, machine, resource))) {
    // A volume under a mount, or a mount under an export, takes down the members that stand on it.
    const members = topology.services
      .map(({ primitives }) => primitives.map(({ id }) => id))
      .find((ids) => ids.includes(resource));
    const later = members?.slice(members.indexOf(resource) + 1) ?? [];
    if (later.length === 0) return 'in-use';
    fork.tell({
      ko: `그 위에서 실행되던 리소스도 함께 종료: ${later.join(', ')}`,
      en: `What stands on it dies too: ${later.join(', ')}`,
    });
    for (const member of [...later.toReversed(), resource]) if (!(await stop(fork, machine, member))) return 'in-use';
  }
  await fork.settle();
  return null;
}

/** An address or a mount has no process. Its agent removes it, behind the cluster's back. */
async function stop({ sandbox, observer }: Fork, machine: string, resource: string): Promise<boolean> {
  const command = `crm_resource --resource ${resource} --force-stop --force`;
  const known = observer.entries.length;
  if ((await sandbox.type({ machine, command })).status !== 0) return false;
  // A monitor may notice a slow stop, and the cluster restart the resource, before the command has ended.
  const isBack = observer.entries
    .slice(known)
    .some((entry) => entry.kind === 'resource.started' && resourceOf(entry) === resource);
  if (!isBack) sandbox.runtime.transact((world) => record(world, RESOURCE_KILLED, machine, { resource }));
  return true;
}

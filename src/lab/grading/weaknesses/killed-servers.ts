/** Whether the cluster notices that a server's processes have died, and starts it again. */
import { resourceOf } from '../../../analysis/judge/kills';
import { holderOf } from '../../../analysis/judge/roles';
import { forkOf } from '../../../analysis/stress/baseline';
import { RECOVERY_MS } from '../../../analysis/stress/fork';
import { injectFault } from '../../../faults/inject';
import { translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Search, Weakness } from './weakness';

const POLL_MS = 1_000;
/** The review allows five minutes between monitors, and recovery begins only then. */
const LIMIT_MS = 2 * RECOVERY_MS;

async function staysDead(world: World, resource: string): Promise<boolean> {
  const machine = holderOf(Object.values(world.machines), resource)?.name;
  if (!machine) return false;
  const sandbox = forkOf(world);
  // An address or a mount has no process.
  if (sandbox.runtime.transact((draft) => injectFault(draft, { kind: 'process', machine, resource, action: 'kill' })))
    return false;
  const isBack = () =>
    sandbox.world.history.some(
      (entry) => entry.time > world.now && entry.kind === 'resource.started' && resourceOf(entry) === resource,
    );
  while (!isBack() && sandbox.world.now < world.now + LIMIT_MS) await sandbox.wait(POLL_MS);
  return !isBack();
}

export const killedServers: Search = async ({ world, topology }) => {
  const found: Weakness[] = [];
  // The other instances of a clone carry on.
  for (const { id } of topology.services.flatMap(({ kind, primitives }) => (kind === 'clone' ? [] : primitives)))
    if (await staysDead(world, id))
      found.push({
        id: 'crash-not-recovered',
        resources: [id],
        scenario: { id: `kill:${id}`, faults: [{ kind: 'kill', resource: id }] },
        text: translated(
          `${id} 리소스의 프로세스를 강제 종료하면 클러스터가 다시 시작하지 못합니다.`,
          `When the processes of ${id} are killed, the cluster doesn't start it again.`,
        ),
      });
  return found;
};

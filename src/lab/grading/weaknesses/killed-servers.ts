/** Whether the cluster notices that a server's processes have died, and starts it again. */
import { resourceOf } from '../../../analysis/judge/kills';
import { primitiveId, roleOn } from '../../../analysis/judge/roles';
import { RECOVERY_MS } from '../../../analysis/recovery/watch';
import { type Baseline, forkOf } from '../../../analysis/stress/baseline';
import { injectFault } from '../../../faults/inject';
import type { Machine } from '../../../world/machine';
import { awaitOutcome } from '../watching';
import type { Search, Weakness } from './weakness';

const POLL_MS = 1_000;
/** The review allows five minutes between monitors, and recovery begins only then. */
const LIMIT_MS = 2 * RECOVERY_MS;

async function staysDead(
  { world }: Baseline,
  id: string,
  { name: machine, pacemaker }: Machine,
  isClone: boolean,
): Promise<boolean> {
  const resource = Object.keys(pacemaker?.executor.history ?? {}).find((key) => primitiveId(key) === id);
  const sandbox = forkOf(world);
  // An address or a mount has no process.
  if (sandbox.runtime.transact((draft) => injectFault(draft, { kind: 'process', machine, resource, action: 'kill' })))
    return false;
  // A clone such as the lock manager is recovered by fencing its node, whose return is another trial's matter.
  const isBack = () =>
    sandbox.world.history.some(
      (entry) =>
        entry.time > world.now &&
        (entry.kind === 'pacemaker.fenced'
          ? isClone && entry.facts.ok
          : entry.kind === 'resource.started' && resourceOf(entry) === id),
    );
  await awaitOutcome(sandbox, isBack, { stepMs: POLL_MS, allowedMs: LIMIT_MS });
  return !isBack();
}

export const killedServers: Search = async (baseline) => {
  const { world, topology } = baseline;
  const found: Weakness[] = [];
  for (const { kind, primitives } of topology.services)
    for (const { id } of primitives)
      for (const machine of Object.values(world.machines).filter((each) => roleOn(each, id)))
        if (await staysDead(baseline, id, machine, kind === 'clone'))
          found.push({
            id: 'crash-not-recovered',
            resources: [id],
            scenario: { id: `kill:${id}`, faults: [{ kind: 'kill', resource: id }] },
            text: {
              ko: `${machine.name}에서 ${id} 리소스의 프로세스를 강제 종료하면 클러스터가 다시 시작하지 못합니다.`,
              en: `When the processes of ${id} are killed on ${machine.name}, the cluster doesn't start it again.`,
            },
          });
  return found;
};

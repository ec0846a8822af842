/** Whether as many nodes can take over once the cluster has recovered from a resource's crash. */
import { clustersOf } from '../../../analysis/facts/clusters';
import { modelOf, writtenPrimitives } from '../../../analysis/facts/model';
import type { Baseline } from '../../../analysis/stress/baseline';
import { playScenario } from '../../../analysis/stress/play';
import { isServed, tryTakeover } from '../../../analysis/stress/takeover';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import type { Weakness } from './weakness';

/** A node that is barred for longer than this counts as lost. */
const EXPIRY_S_MAX = 3_600;

/** Otherwise the resource restarts in place or its node reboots, which leaves nothing behind to try. */
const mayBarNode = (model: Cluster, primitive: Primitive): boolean =>
  primitive.migrationThreshold === 1 ||
  primitive.operations.some(
    ({ task, intervalMs }) =>
      task === 'monitor' && ['standby', 'migrate'].includes(model.operation(primitive, task, intervalMs, null).onFail),
  );

async function servingNodes(baseline: Baseline, service: string): Promise<string[]> {
  const machines: string[] = [];
  for (const { machine } of baseline.topology.nodes)
    if (isServed(await tryTakeover(baseline, service, machine))) machines.push(machine);
  return machines;
}

export async function costlyCrashes(baseline: Baseline): Promise<Weakness[]> {
  const suspects = clustersOf(baseline.world)
    .map(({ cib }) => modelOf(cib))
    .flatMap((model) => writtenPrimitives(model).filter((each) => !each.isFenceDevice && mayBarNode(model, each)));
  const found: Weakness[] = [];
  for (const { baseId: resource, top, failureTimeout } of suspects) {
    const scenario = { id: `kill:${resource}`, faults: [{ kind: 'kill', resource }] } as const;
    const { fork, skip } = await playScenario(baseline, scenario);
    if (skip) continue;
    if (failureTimeout > 0 && failureTimeout <= EXPIRY_S_MAX) {
      await fork.sandbox.wait(failureTimeout * 1000);
      await fork.settle();
    }
    const before = await servingNodes(baseline, top.id);
    const after = await servingNodes(fork.asBaseline(), top.id);
    if (after.length >= before.length) continue;
    const lost = before.filter((machine) => !after.includes(machine)).join(', ');
    found.push({
      id: 'crash-costs-node',
      resources: [resource],
      scenario,
      text: {
        ko: `${resource} 리소스가 한 번 비정상 종료된 뒤에는 ${lost} 노드가 ${top.id} 서비스를 넘겨받지 못합니다.`,
        en: `After one crash of ${resource}, ${lost} can no longer take over ${top.id}.`,
      },
      advice: {
        ko: '관리자가 실패 기록을 지울 때까지 그 노드를 쓸 수 없습니다. 같은 노드에서 재시작하게 하거나 `failure-timeout`을 설정합니다.',
        en: 'The node stays out until somebody clears the failure. Let the resource restart in place, or set a `failure-timeout`.',
      },
    });
  }
  return found;
}

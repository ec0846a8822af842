import { findResources } from '../../analysis/facts/primitives';
import type { Ruleset } from '../../analysis/ruleset';
import { baselineOf } from '../../analysis/stress/baseline';
import { symptomText } from '../../analysis/stress/messages';
import { isServed, type Takeover, tryTakeover } from '../../analysis/stress/takeover';
import type { Pause } from '../../kernel/runtime';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Failure } from './failure';

/** What was seen in a takeover that failed. */
export function takeoverText(service: string, { machine, outcome, symptoms: [symptom] }: Takeover): Translated {
  if (outcome === 'offline') return { ko: `${machine} 노드가 온라인이 아닙니다.`, en: `${machine} is not online.` };
  if (outcome === 'forbidden')
    return {
      ko: `클러스터가 ${service} 리소스를 ${machine} 노드로 옮길 수 없습니다.`,
      en: `The cluster can't move ${service} to ${machine}.`,
    };
  const tried = {
    ko: `복사본에서 시험한 결과 ${machine} 노드는 ${service} 서비스를 제공하지 못했습니다.`,
    en: `In a copy of the cluster, ${machine} failed to serve ${service}.`,
  };
  return symptom && symptom.kind !== 'rule' ? joined(tried, symptomText(symptom)) : tried;
}

/** Puts each service that a selector names on a machine, in a copy. Null if their clients are served there. */
export async function takeoverFailure(
  selector: string,
  machine: string,
  world: World,
  ruleset: Ruleset,
  pause?: Pause,
): Promise<Failure | null> {
  const baseline = await baselineOf(world, ruleset);
  const services = findResources(world, selector)?.primitives.map(({ id, parents }) => parents[0] ?? id);
  for (const service of new Set(services)) {
    const takeover = await tryTakeover(baseline, service, machine, pause);
    if (isServed(takeover)) continue;
    return {
      reason: takeoverText(service, takeover),
      symptom:
        takeover.outcome === 'offline'
          ? { kind: 'membership', node: machine }
          : { kind: 'resource', resource: service, node: machine },
      // The copy has settled before the trial.
      isLasting: true,
    };
  }
  return null;
}

import { restrictionCauses } from '../../analysis/diagnosis/placement';
import { findResources } from '../../analysis/facts/primitives';
import { checkBaselineOf } from '../../analysis/stress/baseline';
import { symptomText } from '../../analysis/stress/messages';
import { isServed, type Takeover, tryTakeover } from '../../analysis/stress/takeover';
import type { Pause } from '../../kernel/runtime';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { preferenceOf } from '../expressions/constraints';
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
    ko: `테스트에서 ${machine} 노드는 ${service} 서비스를 제공하지 못했습니다.`,
    en: `In a test, ${machine} failed to serve ${service}.`,
  };
  return symptom && symptom.kind !== 'rule' ? joined(tried, symptomText(symptom)) : tried;
}

const servicesOf = (selector: string, world: World) =>
  new Set(findResources(world, selector)?.primitives.map(({ id, parents }) => parents[0] ?? id));

/** Puts each service that a selector names on a machine, in a copy. Null if their clients are served there. */
export async function takeoverFailure(
  selector: string,
  machine: string,
  world: World,
  pause?: Pause,
): Promise<Failure | null> {
  const baseline = await checkBaselineOf(world);
  for (const service of servicesOf(selector, world)) {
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

/** Tries to put each service that a selector names on a machine, in a copy. Null if none comes to run there. */
export async function exclusionFailure(
  selector: string,
  machine: string,
  world: World,
  pause?: Pause,
): Promise<Failure | null> {
  for (const service of servicesOf(selector, world)) {
    if (preferenceOf(world, machine, service) <= -INFINITY) continue;

    const takeover = await tryTakeover(await checkBaselineOf(world), service, machine, pause);
    if (takeover.moved) {
      const ko = `테스트에서 ${service} 서비스가 ${machine} 노드에서도 실행됩니다.`;
      return { reason: { ko, en: `In a test, ${service} also ran on ${machine}.` }, isLasting: true };
    }

    const isResting = restrictionCauses(world, service, machine).some(({ kind }) =>
      ['standby', 'unmanaged'].includes(kind),
    );
    if (takeover.outcome === 'offline' || isResting) {
      const ko = `${machine} 노드가 지금은 리소스를 받지 않아 ${service} 서비스의 배치를 테스트할 수 없습니다.`;
      const en = `${machine} takes no resources now, so it is unknown whether ${service} stays off it.`;
      return { reason: { ko, en }, isUntried: true };
    }
  }
  return null;
}

import { findResources, isReplicatedDatabase } from '../../../analysis/facts/primitives';
import type { ServiceState } from '../../../analysis/judge/observe';
import type { Baseline } from '../../../analysis/stress/baseline';
import type { Translated } from '../../../text/translated';

/** The service of a resource, if moving it leaves the rest of the cluster as it is. */
export function movableService(selector: string, { world, topology, observation }: Baseline): ServiceState | undefined {
  // A former primary stays out until it is rebuilt.
  if (topology.primitives.some(isReplicatedDatabase)) return undefined;

  const primitive = findResources(world, selector)?.primitives[0];
  const id = primitive?.parents[0] ?? primitive?.id;
  return observation.services.find(({ service }) => service.id === id && service.kind !== 'clone');
}

export const movedText = (service: string, machine: string): Translated => ({
  ko: `테스트에서 먼저 ${service} 서비스를 ${machine} 노드로 옮겼습니다.`,
  en: `The test first moved ${service} to ${machine}.`,
});

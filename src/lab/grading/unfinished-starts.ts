import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';

/** A sentence for each resource that is starting. Without it, a slow service would read as one that has failed. */
export function unfinishedStarts({ machines }: World): Translated[] {
  return Object.values(machines).flatMap(({ name, power, pacemaker }) => {
    if (power !== 'running' || !pacemaker) return [];
    return pacemaker.executor.running
      .filter(({ operation }) => operation === 'start')
      .map(({ resource }) => ({
        ko: `${name}에서 ${resource} 리소스가 아직 시작 중입니다.`,
        en: `${resource} is still starting on ${name}.`,
      }));
  });
}

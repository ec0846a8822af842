/** The times at which a cluster changes by itself: a date rule of the CIB turns, or a job changes something. */
import type { Translated } from '../../text/translated';
import type { Baseline } from './baseline';
import type { LaterTime } from './topology';

/** Each time costs a scenario for every node, or all the trials of a promise. */
export const TIMES_MAX = 6;

export const timesToTry = ({ topology }: Baseline): readonly LaterTime[] => topology.times.slice(0, TIMES_MAX);

/** Why the times that are too many to try leave a verdict open. */
export function untriedTimes({ topology }: Baseline): Translated[] {
  const untried = topology.times.slice(TIMES_MAX).flatMap(({ rules, jobs = [] }) => [...rules, ...jobs]);
  if (untried.length === 0) return [];
  const names = [...new Set(untried)].join(', ');
  return [
    {
      ko: `클러스터가 스스로 바뀌는 시점을 처음 ${TIMES_MAX}개만 시험했으므로 그 뒤는 판정하지 않았습니다: ${names}. 날짜 규칙과 설정을 바꾸는 예약 작업을 줄이거나 같은 시각으로 모으십시오.`,
      en: `Only the first ${TIMES_MAX} times at which the cluster changes by itself were tried, so the later ones are not judged: ${names}. Use fewer date rules and jobs that change something, or give them the same time.`,
    },
  ];
}

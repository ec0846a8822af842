import { lostOffer } from '../judge/offers';
import type { Service } from '../judge/services';
import type { StressSymptom } from './finding';
import type { Observer } from './observer';

/** A service works again after a takeover, but not for every client or with every page. */
export function lostOffers(
  { baseline, latest }: Observer,
  { id: service }: Service,
): Extract<StressSymptom, { kind: 'unreachable' | 'wrong-answer' }>[] {
  const lost = lostOffer(baseline.observation, latest, service);
  if (!lost?.problem || !lost.machine) return [];

  const { problem, machine, client, address, port } = lost;
  return problem.kind === 'no-answer'
    ? [{ kind: 'unreachable', service, machine, client, address, port }]
    : [{ kind: 'wrong-answer', service, machine, client, problem }];
}

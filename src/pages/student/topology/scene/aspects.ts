import type { Focus } from '../../../../course/focus';
import type { PlacementPart } from '../../../../course/placement-parts';
import type { PublicView } from '../../../../engine/view';

const TERMS = {
  votes: /\b(quorum|quorate|votes?)\b|쿼럼/i,
  networks: /\b(cables?|bond\w*|multipath|uplink|gateway|(two|both|second) (links?|networks?|paths?)|eth\d)\b|케이블/i,
  fencing: /\b(fence (devices?|levels?)|fencing levels?|be fenced|BMCs?|PDUs?)\b|펜스 장치/i,
};

/** A part of the cluster that the overview draws only for a lesson about it. */
export type Aspect = keyof typeof TERMS | 'storage' | 'lanes' | PlacementPart | Focus;

/** What the open lab is about. Only the goals that the student can read count, so the picture tells no more than they do. */
export function aspectsOf(view: PublicView): Aspect[] {
  if (!view.lab || view.lab.isDrill || !view.policy.showsFaults) return [];

  const texts = view.lab.goals.flatMap(({ hidden, guard, text }) => (hidden || guard ? [] : [text.en, text.ko]));
  return (Object.keys(TERMS) as (keyof typeof TERMS)[]).filter((aspect) =>
    texts.some((text) => TERMS[aspect].test(text)),
  );
}

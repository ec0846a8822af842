import type { RefusalView } from '../../../../views/refusal-view';
import type { StageLevel } from '../stage-level';

/** The overview answers only what the user has just asked. A daemon's own retries would crowd out the picture of their cause. */
export const shownRefusals = (refusals: readonly RefusalView[], level: StageLevel): readonly RefusalView[] =>
  level === 'details' ? refusals : refusals.filter(({ isTyped, isEarlier }) => isTyped && !isEarlier);

/** What a promise reports of each derived trial that has passed. */
import type { Translated } from '../../../text/translated';
import type { DerivedKind } from './derived-kind';
import { MESSAGES } from './messages';
import type { DerivedTrial } from './trials';

export interface PassedTrial extends Pick<DerivedTrial, 'kind' | 'isPreparation' | 'downtimeMs'> {
  readonly title: Translated;
  /** Only if its outage is the longest of its kind so far, as a tile tells it. Worlds are costly to send and to keep. */
  readonly moments?: DerivedTrial['moments'];
  /** That run up to the end of its recovery, if the promise is about what follows the fault. */
  readonly recovered?: DerivedTrial['moments'];
}

/** A tile tells whole seconds, but the shortest outage is still worse than none. */
const rankOf = (ms = 0): number => (ms > 0 ? 1 + Math.round(ms / 1000) : 0);

/** `longest` has the rank of the longest outage of each kind so far, and is updated. */
export function passedTrial(trial: DerivedTrial, longest: Map<DerivedKind, number>): PassedTrial {
  const { kind, isPreparation, steps, downtimeMs, moments } = trial;
  const passed = { kind, isPreparation, downtimeMs, title: MESSAGES.sequence(steps) };
  const rank = rankOf(downtimeMs);
  if (isPreparation || rank <= (longest.get(kind) ?? -1)) return passed;

  longest.set(kind, rank);
  return { ...passed, moments };
}

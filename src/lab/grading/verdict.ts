import type { Translated } from '../../text/translated';

/** The grade of one goal. `unsettled`: not met, but it may be soon without any action. */
export interface Verdict {
  readonly goal: string;
  readonly verdict: 'met' | 'unmet' | 'unsettled';
  /** Why the goal isn't met; empty when it is. */
  readonly reason: Translated;
  /** For an unmet goal with partial credit: the fraction of its checks, or of its parts, that pass. */
  readonly credit?: number;
  /** It earned this only in a copy, after the `repair` of another goal. */
  readonly isAfterRepair?: true;
  /** It may fail only because of another goal's damage, which couldn't be undone. */
  readonly isInDoubt?: true;
  /** Only from `gradeQuickly`: the goal is unsettled because its trials are still to be run. */
  readonly isChecking?: true;
}

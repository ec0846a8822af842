import type { Effect } from '../lab/effects';
import type { Check, Trial } from '../lab/format/model';
import type { World } from '../world/world';
import type { Account } from './card/blame';
import type { Repair } from './repair/repair';

/** A cause, and the copy of the world that confirms it. */
export interface Answer {
  readonly cause: Account;
  readonly check: Check | Trial;
  readonly cured: World;
  /** The effects of the lines that a slip is in. */
  readonly results?: readonly Effect[];
  /** The line can't have been meant as it is: it has a misspelling, or sets what nothing reads. */
  readonly isUnintended?: boolean;
  readonly repair: () => Promise<Repair | null>;
}

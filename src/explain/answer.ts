import type { Effect } from '../lab/effects';
import type { Check, Trial } from '../lab/format/model';
import type { World } from '../world/world';
import type { Cause } from './explanation';
import type { Repair } from './repair/repair';

/** A cause, and the copy of the world that confirms it. */
export interface Answer {
  readonly cause: Cause;
  readonly check: Check | Trial;
  readonly cured: World;
  /** The effects of the lines that a slip is in. */
  readonly results?: readonly Effect[];
  /** The saved configuration is right, and only not applied. */
  readonly isSavedRight?: boolean;
  /** The running state is right, and only not saved. */
  readonly isUnsaved?: boolean;
  readonly repair: () => Promise<Repair | null>;
}

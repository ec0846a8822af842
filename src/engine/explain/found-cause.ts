import type { Explanation } from '../../explain/explanation';
import type { Hint } from '../../lab/grading/hint';

/** What a search of finished work has found. It is stored, but only the release that wrote it reads more than `work`. */
export interface FoundCause {
  /** A hash of the release, the lab and the student's input. */
  readonly work: string;
  /** The first rung of its hints. */
  readonly first: Hint;
  readonly explanation: Explanation;
  /** Otherwise the repair was still being looked for. */
  readonly isFinal: boolean;
}

import type { Check, Trial } from '../lab/format/model';
import { asHandedIn } from '../lab/grading/after-actions';
import type { Failure } from '../lab/grading/failure';
import type { World } from '../world/world';
import { asGraded } from './other-faults';
import { type Standing, type Subject, standingOf } from './subject';
import type { Replay } from './work/replay';

/** A failure that is being explained. */
export interface Inquiry {
  readonly work: Replay;
  readonly subject: Subject;
  /** The student's world, at rest. */
  readonly world: World;
  /** The same as the checks see it, which in some labs is after a restart. */
  readonly graded: World;
  readonly standing: Standing;
  /** A broken `always`, or else the first check that fails. */
  readonly check: Check | Trial;
  readonly failure: Failure;
}

/** Null if the goal is met, or the trial is passed. */
export async function inquiryInto(work: Replay, subject: Subject, end: World): Promise<Inquiry | null> {
  const graded = await asGraded(work.lab, subject, end);
  const standing = await standingOf(subject, graded);

  // While a broken `always` stands, mending the goal's other checks is in vain.
  const invariants = [...standing].filter(([check]) => 'behaviour' in check && check.invariant !== undefined);

  for (const [check, failure] of [...invariants, ...standing])
    if (failure) return { work, subject, world: await asHandedIn(graded), graded, standing, check, failure };
  return null;
}

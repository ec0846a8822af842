import type { LabMode } from '../../lab/grading/display';
import type { Score } from '../../lab/grading/score';
import type { TileView } from '../../views/tiles/tile-view';
import type { World } from '../../world/world';
import type { RecheckRecord } from '../recheck/finding';

/** A student's progress in one lab, shown in the lab list. */
export interface Mark {
  /** Its goals, or a staged lab's disasters. */
  readonly met: number;
  readonly of: number;
  /** All required goals have been met at some point. */
  readonly done: boolean;
  /** The exam has been passed at some point. */
  readonly examPassed: boolean;
  /** The best score that this browser has seen. Marks from before 1.1.0 have none. */
  readonly best?: Score;
  /** The tiles of a staged lab's latest test. */
  readonly tiles?: readonly (TileView & { readonly id: string })[];
  /** The cluster has been changed since that test. */
  readonly areTilesOutdated?: true;
  /** The ids of the disasters that were survived at some point. */
  readonly survived?: readonly string[];
  /** Another version of this lab has been opened from a course, a link or a file since. */
  readonly isEarlier?: true;
  /** This version holds the work of another learner than the one who last opened the lab. */
  readonly isOfOtherLearner?: true;
  /** The key of another version of this lab, whose work differs from this one's. The student has yet to choose. */
  readonly rival?: string;
  /** The fingerprint of this version's work when another version took it over, or when the student chose the other's. */
  readonly movedWork?: string;
  readonly declinedWork?: string;
  /** It has been completed in challenge mode at some point. A lab that is `done` without this was completed guided. */
  readonly challenge?: true;
  /** It has been completed with the current tools at some point. */
  readonly tools?: World['tools'];
  /**
   * How the work since the lab's start or last reset counts. Absent until challenge mode is chosen, which it can only be before
   * the first command. It is not in the world, because undo doesn't make a student forget what they have seen.
   */
  readonly attempt?: LabMode;
  /** The student has given this drill up, and read its debrief. */
  readonly gaveUp?: true;
  /** When the running exam ends for each learner, in ms since 1970. */
  readonly examEnds?: Readonly<Record<string, number | undefined>>;
  /** The learners who had given up when their work was put aside for another's. */
  readonly gaveUpEarlier?: readonly number[];
  /** When the student went on to this part of a lab with steps, or caught up at it, in ms since 1970. */
  readonly begunAt?: number;
  /** When they last came to it from another part. */
  readonly usedAt?: number;
  readonly recheck?: RecheckRecord;
  /** How often each learner has begun the exam. */
  readonly sittings?: Readonly<Record<string, number>>;
}

export type Marks = Readonly<Record<string, Mark>>;

/** Each learner on a shared computer has their own clock and sittings. */
export const examineeOf = (learner: number | undefined, world: World): string =>
  String(learner ?? world.lab?.seed ?? '');

import type { Activity } from '../../../course/syllabus/model';
import type { LabSummary } from '../../../engine/ports';
import type { Translated } from '../../../text/translated';
import type { Item } from '../path/items';
import { isLabOf } from '../syllabus/activity-status';
import type { Reason } from './messages';

/** What the next step depends on, besides the learner's record. */
export interface Situation {
  readonly labs: readonly LabSummary[];
  /** In ms since 1970. */
  readonly now: number;
  /** The lab, task, drill or exam whose machines are running. */
  readonly open?: { readonly id: string; readonly hasWork: boolean; readonly isOver?: boolean };
  /** The ids of a class's exams that the student can no longer sit. */
  readonly closedExams?: readonly string[];
}

type Heading = Pick<Item, 'key' | 'title' | 'minutes' | 'isStarted'>;

export type Target =
  | Item
  | (Heading & { readonly kind: 'questions' })
  | (Heading & { readonly kind: 'activity'; readonly activity: Activity });

export interface Step {
  readonly target: Target;
  readonly reason: Reason;
  /** The chapter, unit or day that the reason names. */
  readonly subject?: Translated;
  /** The section of a chapter to read again first. */
  readonly passage?: { readonly link: string; readonly chapter: Translated };
  /** The keys of whatever else is skipped with it. */
  readonly alsoSkips?: readonly string[];
}

export function isWorkIn(target: Target, lab: string): boolean {
  if (target.kind === 'activity') return isLabOf(target.activity, lab);
  if (target.kind === 'challenge' && !target.isStarted) return false;

  return 'lab' in target && target.lab.id === lab;
}

import type { Translated } from '../../text/translated';
import type { SharedBrowser } from '../gradebook/shared-browsers';
import type { LoggedChange } from './changes';
import type { Sitting } from './sitting';

/** Results for an exam that a student's page sent without a sitting. */
export interface HeldResults {
  readonly student: string;
  readonly count: number;
  readonly lastAt: number;
}

/** The papers for those who can still begin. */
export interface DrawingProgress {
  readonly ready: number;
  readonly of: number;
  /** Why none can be drawn. */
  readonly failure?: string;
}

/** An activity of the course that is an exam or can be made one, or a former one that has sittings. */
export interface ExamOverview {
  readonly lab: string;
  readonly title: Translated;
  readonly isInCourse: boolean;
  /** Absent if it is an exam only with a time limit from the instructor. */
  readonly ownMinutes?: number;
  readonly changes: readonly LoggedChange[];
  readonly sittings: readonly Sitting[];
  readonly held: readonly HeldResults[];
  /** The students who began it while the class ran on a release without sittings. */
  readonly begunEarlier: readonly string[];
  /** Any copy of Quorate can make its papers, or similar ones, with their answers. */
  readonly isPublic?: boolean;
  readonly papers?: DrawingProgress;
  /** The members who have used no personal invitation. */
  readonly uninvited: readonly string[];
  readonly sharedBrowsers: readonly SharedBrowser[];
}

/** What the instructor's exam screen shows. */
export interface ExamsOverview {
  readonly now: number;
  readonly exams: readonly ExamOverview[];
}

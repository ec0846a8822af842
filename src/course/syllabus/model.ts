import type { LabFiles } from '../../lab/format/files';
import type { LabMode } from '../../lab/grading/display';
import type { Translated } from '../../text/translated';
import type { ToolSetName } from '../../world/tool-set';
import type { CourseEdition } from '../editions';

export const SYLLABUS_FILE = 'course.yaml';
/** The parameter of a link that holds a course. */
export const SYLLABUS_LINK = 'syllabus';

/** Allows for what browsers and Notepad add to a file's name. */
export const isSyllabusPath = (path: string): boolean => /(^|[/\\.])course( ?\(\d+\))?\.ya?ml(\.txt)?$/i.test(path);

export interface Summary {
  /** For labs and drills, the id that their results have. */
  readonly id: string;
  readonly title: Translated;
  /** Expected minutes of work. */
  readonly duration?: number;
  /** Of a lab with steps, in their order. They have the results, and the lab itself has none. */
  readonly exercises?: readonly Summary[];
}

export type Activity = Summary &
  (
    | { readonly kind: 'chapter' }
    | {
        readonly kind: 'lab';
        /** Absent for a built-in lab. */
        readonly files?: LabFiles;
        readonly mode?: LabMode;
        readonly skills?: readonly string[];
      }
    | { readonly kind: 'drills'; readonly code: string }
  );

/** An instructor's own course. The code calls it a syllabus, to tell it from the built-in course. */
export interface Syllabus {
  readonly title: Translated;
  readonly tools?: ToolSetName;
  readonly slides?: CourseEdition;
  readonly days: readonly { readonly title?: Translated; readonly activities: readonly Activity[] }[];
  /** What it was read from: `course.yaml`, and the instructor's labs under `labs/NAME/`. */
  readonly files: LabFiles;
}

export const activitiesOf = ({ days }: Syllabus): Activity[] => days.flatMap(({ activities }) => activities);

export type GradedActivity = Exclude<Activity, { kind: 'chapter' }>;

/** What an activity has grades for: nothing, itself, or each of its exercises. */
export function gradedIn(activity: Activity): GradedActivity[] {
  if (activity.kind === 'chapter') return [];
  return activity.exercises?.map((exercise) => ({ kind: 'lab', ...exercise })) ?? [activity];
}

export const gradedActivitiesOf = (course: Syllabus | null): GradedActivity[] =>
  course ? activitiesOf(course).flatMap(gradedIn) : [];

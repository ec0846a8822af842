import type { Activity } from '../../course/syllabus/model';
import { TASK_KEY } from '../../drills/lab-files';
import type { LabSummary } from '../../engine/ports';
import type { LabFiles } from '../../lab/format/files';

/** Whole codes, because an instructor's own lab may be called `exam-prep` or `task-1`. */
const IDS = [
  ['task', /^task-.+-\d+$/],
  ['drill', /^drill-\d+-([a-z\d]{6})+$|^drill-set-\d+-\d+-/],
  ['exam', /^exam(-set)?(-\d+){3}-\w+$|^mock-exam$|^class-exam-/],
] as const;

type LabKind = 'lab' | (typeof IDS)[number][0];

/** What a learner calls a lab. A drawn task, drill or exam runs as one, whose id is its code. */
export function kindOfLab({ id, hasTasks }: Pick<LabSummary, 'id' | 'hasTasks'>): LabKind {
  // A stored lab has its fingerprint after the code.
  const code = id.replace(/@.*/, '');
  const kind = IDS.find(([, pattern]) => pattern.test(code))?.[0] ?? 'lab';

  // Instructors name their own kinds of task, so `task-week-1` has the form of a code too.
  return kind === 'task' && hasTasks === false ? 'lab' : kind;
}

type NamedActivity = Pick<Activity, 'kind' | 'id'> & { readonly files?: LabFiles };

export function kindOfActivity({ kind, id, files }: NamedActivity): LabKind | 'chapter' {
  if (kind === 'lab') return kindOfLab({ id, hasTasks: files && TASK_KEY in files });

  return kind === 'drills' ? 'drill' : kind;
}

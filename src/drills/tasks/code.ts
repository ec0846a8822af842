/** The names that links give tasks and exams. A code is also the id of its lab. */

/** The skills of the course. An exam's code numbers them, so new ones go at the end. */
export const TASK_SKILLS = [
  'membership',
  'resources',
  'quorum',
  'fencing',
  'placement',
  'operation',
  'keepalived',
  'iscsi',
  'lvm',
  'gfs2',
  'drbd',
  'services',
  'postgresql',
  'guests',
  'sites',
  'hypervisor',
] as const;

export type TaskSkill = (typeof TASK_SKILLS)[number];

/** The page offers tasks by this list, without loading the library. */
export const SKILLS_WITHOUT_TASKS: readonly string[] = ['keepalived', 'postgresql', 'guests', 'sites', 'hypervisor'];

/** Raise it in a release that adds kinds, or changes their starts or the draw. New kinds get this number as their `edition`. */
export const TASK_EDITION = 3;

/** Earlier editions drew a paper's fault last, from the few that fitted its tasks. */
export const dealsFaults = ({ edition }: { readonly edition: number }): boolean => edition >= 3;

export const EXAM_MINUTES = { least: 20, usual: 60, most: 180 };

/** What an exam is drawn from. */
export interface ExamPlan {
  readonly edition: number;
  readonly seed: number;
  readonly minutes: number;
  /** None stands for all. */
  readonly skills: readonly TaskSkill[];
  /** Kept by a class server. With it, one paper tells nothing about its fault's draw or about other papers. */
  readonly secret?: string;
}

/** The codes of the first edition don't name it. */
export const codeOfTask = (kind: string, seed: number, edition = TASK_EDITION): string =>
  edition === 1 ? `task-${kind}-${seed}` : `task-${edition}-${kind}-${seed}`;

/** Null unless it has the form of a task's code, of this edition or an earlier one. */
export function parseTaskCode(code: string): { kind: string; seed: number; edition: number } | null {
  const [, edition = '1', kind, seed] = /^task-(?:([1-9]\d*)-)?(.+)-(\d{1,10})$/.exec(code) ?? [];
  return kind && Number(edition) <= TASK_EDITION ? { kind, seed: Number(seed), edition: Number(edition) } : null;
}

export function codeOfExam({ edition, seed, minutes, skills }: ExamPlan, isForClass = false): string {
  const mask = TASK_SKILLS.reduce((sum, skill, at) => (skills.includes(skill) ? sum + 2 ** at : sum), 0);
  return [isForClass ? 'exam-set' : 'exam', edition, seed, minutes, mask.toString(36)].join('-');
}

export const skillsOfMask = (mask: string): TaskSkill[] =>
  TASK_SKILLS.filter((_, at) => Number.parseInt(mask, 36) & (2 ** at));

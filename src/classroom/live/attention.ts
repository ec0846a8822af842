import type { Translated } from '../../text/translated';
import { HEARTBEAT_MS, type LiveStudent, OFFLINE_MS, type RunSummary } from './protocol';

/** So long on one goal counts as stuck. */
export const STUCK_MINUTES = 5;

/** In the order in which students need the instructor. */
export const STATES = ['hand', 'stuck', 'working', 'done', 'paused', 'offline'] as const;
export type StudentState = (typeof STATES)[number];

export function stateOf({ status, silence = 0 }: LiveStudent): StudentState {
  if (!status || silence > OFFLINE_MS) return 'offline';
  const { hand, isPaused, activity, goal, isDone } = status;
  if (hand) return 'hand';
  if (isPaused) return 'paused';
  // The lecture sets the pace of the slides.
  if (activity?.step?.kind === 'slides') return 'working';
  if (goal) return goal.age + silence >= STUCK_MINUTES * 60_000 ? 'stuck' : 'working';
  return isDone ? 'done' : 'working';
}

/** While a student types, some work is always on its way. */
const OVERDUE_MS = 30_000;

export const hasOverdueWork = ({ status, silence = 0 }: LiveStudent): boolean =>
  status?.unsent !== undefined && status.unsent.age + silence >= OVERDUE_MS;

/** Much sooner than `offline`, which allows for hidden tabs. */
const SILENT_MS = 3 * HEARTBEAT_MS;

/** Whether the server may lack some of what the student has done. */
export const isOutOfContact = (student: LiveStudent): boolean =>
  !student.status || (student.silence ?? 0) > SILENT_MS || hasOverdueWork(student);

/** While a student has unsent work, or hasn't reported since a restart, the count of goals is that of their record. */
export function recordedProgress({ status, recorded = {} }: LiveStudent): RunSummary {
  // A page also records the lab that it loads by default, which the student may never have seen.
  if (!status) return recorded.progress?.met ? recorded : {};

  const { activity, progress, unsent } = status;
  if (!unsent) return { activity, progress };
  return activity?.id === recorded.activity?.id ? recorded : { activity };
}

/** Who has waited longest for help comes first. The others stay in the order of their names, so that rows don't jump. */
export function byNeed(students: readonly LiveStudent[]): LiveStudent[] {
  const rank = (student: LiveStudent) => STATES.indexOf(stateOf(student));
  const wait = (student: LiveStudent) => {
    const since = stateOf(student) === 'stuck' ? student.status?.goal : student.status?.hand;
    return since ? since.age + (student.silence ?? 0) : 0;
  };
  return students.toSorted((a, b) => rank(a) - rank(b) || wait(b) - wait(a) || a.name.localeCompare(b.name));
}

export interface Bottleneck {
  readonly key: string;
  readonly activity: Translated;
  readonly goal: Translated;
  readonly students: readonly LiveStudent[];
  /** How many of them are stuck or have raised their hand. */
  readonly held: number;
}

/** The goals that students are on, beginning with the one that holds most of them up. */
export function bottlenecksOf(students: readonly LiveStudent[]): Bottleneck[] {
  const goals = new Map<string, Bottleneck>();
  for (const student of students) {
    const { activity, goal } = student.status ?? {};
    const state = stateOf(student);
    if (!activity || !goal || state === 'offline') continue;
    const key = `${activity.id}/${goal.id}`;
    const known = goals.get(key) ?? { key, activity: activity.title, goal: goal.text, students: [], held: 0 };
    goals.set(key, {
      ...known,
      students: [...known.students, student],
      held: known.held + Number(state !== 'working'),
    });
  }
  return [...goals.values()].sort((a, b) => b.held - a.held || b.students.length - a.students.length);
}

import type { Cause } from '../cause';
import { DrillError } from '../drill';
import { dealsFaults, type ExamPlan, type TaskSkill } from './code';
import { dealPaper } from './deal-paper';
import { exchangePaper } from './exchange-paper';
import type { Kind } from './kind';
import { EXAM_BASES, kindsOn } from './model-paper';
import { drawTask, type Task } from './task';

/** One student's paper. */
export interface Exam {
  readonly minutes: number;
  /** The first is the change in service. */
  readonly tasks: readonly [Task, ...Task[]];
  readonly cause: Cause;
}

/** The skills that an exam can ask for. */
export const examSkillsOf = (library: readonly Kind[]): TaskSkill[] => [
  ...new Set(EXAM_BASES.flatMap((base) => kindsOn(library, base)).map(({ skill }) => skill)),
];

/** Draws a paper for practice or, with a student's seed, for a class. Throws DrillError. */
export function drawExam(library: readonly Kind[], plan: ExamPlan, studentSeed?: number): Exam {
  const possible = examSkillsOf(library);
  const lacking = plan.skills.find((skill) => !possible.includes(skill));
  if (lacking) throw new DrillError(`no task on ${lacking} fits an exam; these skills do: ${possible.join(', ')}`);

  const draw = dealsFaults(plan) ? dealPaper : exchangePaper;
  const { base, kinds, cause, seed } = draw(library, plan, studentSeed);

  const [first, ...others] = kinds.map((kind) => drawTask(kind, seed, base));
  return { minutes: plan.minutes, tasks: [first as Task, ...others], cause };
}

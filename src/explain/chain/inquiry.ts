import type { Command } from '../../analysis/diagnosis/cause';
import type { Check, Trial } from '../../lab/format/model';
import type { Failure } from '../../lab/grading/failure';
import type { World } from '../../world/world';
import type { Confirm } from '../confirmation';
import type { Model } from '../model/model';
import type { Standing, Subject } from '../subject';
import type { Replay } from '../work/replay';

/** A failure that is being explained, and what is known before any experiment. */
export interface Inquiry {
  readonly work: Replay;
  readonly model: Model;
  readonly subject: Subject;
  /** The student's world, at rest. Cures are typed in it. */
  readonly world: World;
  /** The same as the checks see it, which in some labs is after a restart. */
  readonly graded: World;
  /** The repairs of the causes found so far. Both worlds have them, but the work doesn't. */
  readonly earlierRepairs: readonly Command[];
  readonly standing: Standing;
  /** The first check that fails. */
  readonly check: Check | Trial;
  readonly failure: Failure;
  readonly confirm: Confirm;
  /** Whether a world shows a known mistake, which a cure must then remove too. */
  readonly hasMistake?: (world: World) => boolean;
  /** Awaited before each experiment. What it throws ends the inquiry. */
  readonly beforeExperiment: () => void | Promise<void>;
}

/** What the check reads and what its failure says, as text. */
export function cluesOf({ check, failure }: Inquiry): string {
  const read = 'behaviour' in check ? [check.expression, check.probe?.run] : [];
  return [failure.reason.en, ...read].join(' ');
}

/** It had to hold at every moment, so nothing cures it, and many edits of the work would avoid the moment by chance. */
export const isInvariant = ({ check }: Inquiry): boolean => 'behaviour' in check && check.invariant !== undefined;

/** Whether the student was to find a fault, as in a drill, and not to build something. */
export const hasPlantedFault = ({ work: { lab }, subject }: Inquiry): boolean =>
  lab.exam.some(({ noWorse }) => noWorse) ||
  lab.repairs.some(({ goal, commands }) => commands && 'goal' in subject && goal === subject.goal.id);

/** Otherwise the student follows a lab step by step, and what is missing may just not be due yet. */
export const isMeantAsFinished = (inquiry: Inquiry): boolean =>
  'trial' in inquiry.subject || inquiry.work.lab.gradeAfterRestart || hasPlantedFault(inquiry);

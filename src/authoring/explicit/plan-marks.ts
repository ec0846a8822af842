/** Chooses what the plan marks. An author soon overlooks marks that seldom need a change, so a plain guess gets none. */
import type { StepResult } from '../build/run';
import type { ExerciseStep, ExplicitExercise } from './model';
import { type PlanItem, planOf } from './plan';
import { guessedMachines, isPlayedRepetition } from './stated-machines';

export type PlanMark = 'machines' | 'run' | 'shown' | 'optional';

export interface PlanMarks {
  /** By a step's index. */
  readonly steps: readonly (readonly PlanMark[])[];
  /** The lines of the paragraphs without a step that may ask for work in words. */
  readonly gaps: readonly number[];
}

const OPTIONAL =
  /\b(optional(ly)?|not graded|ungraded|bonus|extra credit|curious|if you (like|want|wish|have time)|going further)\b|선택 ?(사항|과제)|\(선택\)|채점(하지|되지| 제외)|심화|보너스/i;
/** A table's row, a tag, a question, or what the reader will see. */
const ASKS_NO_WORK =
  /^\||^<[^>]*>$|^[^.]*\?[\s*_]*$|^[^.,]*\b(should|will) (now )?(see|show|count)\b(?:[^.]|\.\S)*\.?$|^[^.]*(보입니다|보여야 합니다)\.$/i;

/** A list's item or a table's row whose one command stands by itself, or ends it after a colon. */
function isListedCommand({ text, steps }: PlanItem): boolean {
  const isListed = /^([-*+] |\d+[.)] |\|)/.test(text);
  return isListed && steps.length === 1 && /[:|]\s*`[^`]+`[\s.|]*$/.test(text);
}

function runMark(step: ExerciseStep, item: PlanItem, result?: StepResult): PlanMark[] {
  const { action, doubts } = step.reading;
  if (!doubts.includes('run')) return [];
  if (action === 'show') return result?.wouldOnlyLook ? [] : ['shown'];

  return action === 'run' && step.form === 'inline' && isListedCommand(item) ? [] : ['run'];
}

function gapsIn(items: readonly PlanItem[], exercise: ExplicitExercise): number[] {
  return items
    .filter((item, at) => {
      const { text, line, isHeading, steps } = item;
      const hasBegun = exercise.steps.some((step) => step.line < line);
      if (!hasBegun || steps.length > 0 || isHeading || ASKS_NO_WORK.test(text)) return false;

      return !isPlayedRepetition(item, items[at - 1]?.steps ?? [], exercise);
    })
    .map(({ line }) => line);
}

export function planMarks(exercise: ExplicitExercise, results: readonly (StepResult | undefined)[]): PlanMarks {
  const items = planOf(exercise.cells);
  const guessed = guessedMachines(exercise);
  const steps = exercise.steps.map((): PlanMark[] => []);
  let heading = '';

  for (const item of items) {
    if (item.isHeading) heading = item.text;
    const isOptional = exercise.settings.unconfirmed && OPTIONAL.test(`${heading}\n${item.text}`);

    for (const step of item.steps) {
      const result = results[step.index];
      const marks = runMark(step, item, result);

      if (guessed.has(step.index)) marks.push('machines');
      if (isOptional && result?.state === 'changed') marks.push('optional');
      steps[step.index] = marks;
    }
  }
  return { steps, gaps: gapsIn(items, exercise) };
}

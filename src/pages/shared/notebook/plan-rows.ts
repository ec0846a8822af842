import { isCommandStep } from '../../../authoring/explicit/commands';
import type { Cell, ExerciseStep, ExplicitExercise } from '../../../authoring/explicit/model';
import { planOf } from '../../../authoring/explicit/plan';
import { continued } from '../../../authoring/explicit/print';
import { wordsOf } from '../../../authoring/explicit/words';

export type Row = [ExerciseStep, ...ExerciseStep[]];

export const needsConfirmation = (exercise: ExplicitExercise | null): boolean =>
  exercise !== null &&
  (exercise.settings.unconfirmed === true || exercise.steps.some(({ reading }) => reading.doubts.length > 0));

const isInBlock = (step: ExerciseStep) => step.form === 'block' && isCommandStep(step);

const readingText = ({ reading }: ExerciseStep) => wordsOf('', { ...continued(reading), doubts: [] });

/** A block's commands share a row while they are read alike, so that one click corrects them all. A comment starts a new one. */
export function rowsOf(steps: readonly ExerciseStep[]): Row[] {
  const rows: Row[] = [];

  for (const step of steps) {
    const row = rows.at(-1);
    const isAlike = row && isInBlock(row[0]) && isInBlock(step) && readingText(row[0]) === readingText(step);

    if (isAlike && step.comments.length === 0) row.push(step);
    else rows.push([step]);
  }
  return rows;
}

/** The steps that stand together with this one, without text between them. */
export function stepsAround(cells: readonly Cell[], index: number): ExerciseStep[] {
  const paragraph = planOf(cells).find(({ steps }) => steps.some((step) => step.index === index));
  return paragraph?.steps.filter(({ form }) => form === 'block') ?? [];
}

import { isCommandStep } from '../../../authoring/explicit/commands';
import type { ExerciseStep, ExplicitExercise } from '../../../authoring/explicit/model';
import { continued } from '../../../authoring/explicit/print';
import { wordsOf } from '../../../authoring/explicit/words';

export type Row = [ExerciseStep, ...ExerciseStep[]];

export const needsConfirmation = (exercise: ExplicitExercise | null): boolean =>
  exercise !== null && (exercise.settings.unconfirmed === true || exercise.questions.length > 0);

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

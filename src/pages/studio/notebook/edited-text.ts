import { corrected } from '../../../authoring/explicit/correct';
import type { ExplicitExercise } from '../../../authoring/explicit/model';
import { planOf } from '../../../authoring/explicit/plan';
import { readExplicit } from '../../../authoring/explicit/read';

const paragraphCount = ({ cells }: ExplicitExercise) => planOf(cells).filter(({ isHeading }) => !isHeading).length;

/** A new paragraph may ask for work in words alone, so it opens the plan again. Rewording doesn't. */
export function withReopenedPlan(before: string, edited: string): string {
  const exercise = readExplicit(edited);
  const isExplicit = exercise.settings.version !== undefined && exercise.problems.length === 0;
  const hasGrown = before !== '' && paragraphCount(exercise) > paragraphCount(readExplicit(before));

  return isExplicit && hasGrown ? corrected(edited, { kind: 'settings', settings: { unconfirmed: true } }) : edited;
}

import { corrected } from '../../../authoring/explicit/correct';
import type { ExplicitExercise } from '../../../authoring/explicit/model';
import { planOf } from '../../../authoring/explicit/plan';
import { readExplicit } from '../../../authoring/explicit/read';

const paragraphsOf = ({ cells }: ExplicitExercise) =>
  planOf(cells).flatMap(({ isHeading, text }) => (isHeading ? [] : text.replace(/\s+/g, ' ')));

/** New words may ask for work that no step does. Only the author can tell, so they open the plan again. */
export function withReopenedPlan(before: string, edited: string): string {
  const exercise = readExplicit(edited);
  const isExplicit = exercise.settings.version !== undefined && exercise.problems.length === 0;
  const confirmed = paragraphsOf(readExplicit(before));
  const hasNewWords = before !== '' && paragraphsOf(exercise).some((text) => !confirmed.includes(text));

  return isExplicit && hasNewWords ? corrected(edited, { kind: 'settings', settings: { unconfirmed: true } }) : edited;
}

/** Chooses what the plan marks: each open question, and the paragraphs that may have been misread as a whole. */
import type { StepResult } from '../build/run';
import type { ExplicitExercise } from './model';
import { type PlanItem, planOf } from './plan';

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

function gapsIn(items: readonly PlanItem[], exercise: ExplicitExercise): number[] {
  return items.flatMap(({ text, line, isHeading, steps }) => {
    const hasBegun = exercise.steps.some((step) => step.line < line);
    return hasBegun && steps.length === 0 && !isHeading && !ASKS_NO_WORK.test(text) ? line : [];
  });
}

export function planMarks(exercise: ExplicitExercise, results: readonly (StepResult | undefined)[]): PlanMarks {
  const items = planOf(exercise.cells);
  const steps = exercise.steps.map((): PlanMark[] => []);
  let heading = '';

  for (const item of items) {
    if (item.isHeading) heading = item.text;
    const isOptional = exercise.settings.unconfirmed && OPTIONAL.test(`${heading}\n${item.text}`);

    for (const step of item.steps) {
      const { action, doubts } = step.reading;
      const marks: PlanMark[] = [];

      if (doubts.includes('run')) marks.push(action === 'show' ? 'shown' : 'run');
      if (doubts.includes('machine')) marks.push('machines');
      if (isOptional && results[step.index]?.state === 'changed') marks.push('optional');
      steps[step.index] = marks;
    }
  }
  return { steps, gaps: gapsIn(items, exercise) };
}

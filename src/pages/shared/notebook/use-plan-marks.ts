import type { ExplicitExercise } from '../../../authoring/explicit/model';
import { type PlanMarks, planMarks } from '../../../authoring/explicit/plan-marks';
import { weakMemoize } from '../../../kernel/memoize';
import { useNotebook } from './context';
import type { NotebookState } from './session';

const NO_MARKS: PlanMarks = { steps: [], gaps: [] };

/** Every row and every step asks for them. */
const marksOf = weakMemoize((exercise: ExplicitExercise) =>
  weakMemoize((results: NotebookState['results']) => planMarks(exercise, results)),
);

export const usePlanMarks = (): PlanMarks =>
  useNotebook(({ exercise, results }) => (exercise ? marksOf(exercise)(results) : NO_MARKS));

import type { Marks } from '../../../engine/persistence/marks';
import { latestPart } from '../../../engine/steps/whereabouts';
import { entryOf } from '../../../kernel/records';
import type { Part } from '../../../lab/steps/outline';

export interface CourseStep {
  readonly first: Part;
  /** Where the student has machines in this step, if they have any. */
  readonly begun: Part | undefined;
  /** `practised` means that the same exercise was passed as a separate lab. */
  readonly state: 'passed' | 'practised' | 'begun' | 'new';
}

function stateOf(parts: readonly Part[], begun: Part | undefined, marks: Marks): CourseStep['state'] {
  const isDone = (lab = '') => entryOf(marks, lab)?.done === true;
  // A step without an exercise is done with its slides.
  const last = parts.at(-1);

  if (isDone(last?.id)) return 'passed';
  if (isDone(last?.practice)) return 'practised';
  return begun ? 'begun' : 'new';
}

export function courseSteps(parts: readonly Part[], marks: Marks): CourseStep[] {
  return [...new Set(parts.map(({ step }) => step))].map((id) => {
    const own = parts.filter(({ step }) => step === id);
    const begun = latestPart(own, marks, 'begunAt');
    return { first: own[0] as Part, begun, state: stateOf(own, begun, marks) };
  });
}

import { parts } from 'virtual:labs';
import type { Mark, Marks } from '../../../engine/persistence/marks';
import { entryOf } from '../../../kernel/records';

/** A lab's mark in the built-in course, where passing the same exercise in a lab with steps completes it too. */
export function courseMarkOf(marks: Marks, lab: string): Mark | undefined {
  const own = entryOf(marks, lab);
  const ofSteps = parts.filter(({ part }) => part?.practice === lab).map(({ id }) => entryOf(marks, id));

  return [own, ...ofSteps].find((mark) => mark?.done) ?? own;
}

import type { Order } from '../../../course/contents';
import type { Summary } from '../../../course/syllabus/model';
import type { Marks } from '../../../engine/persistence/marks';
import { entryOf } from '../../../kernel/records';
import { coursePath, missingPrerequisite } from '../skills/course-path';

/** The first unfinished lab after the one just completed, or else before it. A lab that it builds on takes its place. */
export function nextLab(current: string, marks: Marks, labs: readonly Summary[], order: Order): string | undefined {
  const path = coursePath(order, labs).filter(({ kind }) => kind === 'lab');
  const isDone = ({ id }: Summary) => id === current || entryOf(marks, id)?.done === true;
  const at = path.findIndex(({ id }) => id === current);
  const next = [...path.slice(at + 1), ...path].find((lab) => !isDone(lab));
  return next && (missingPrerequisite(next, path, isDone) ?? next).id;
}

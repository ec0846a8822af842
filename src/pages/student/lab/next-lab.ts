import { ENTRIES } from '../../../course/contents';
import type { Marks } from '../../../engine/persistence/marks';
import { entryOf } from '../../../kernel/records';

/** The first unfinished lab after this one in the course's learning order, or else before it. */
export function nextLab(current: string, marks: Marks): string | undefined {
  const order = [...new Set(ENTRIES.flatMap(({ labs }) => labs))];
  const at = order.indexOf(current);
  return [...order.slice(at + 1), ...order].find((id) => id !== current && !entryOf(marks, id)?.done);
}

import type { StudentExam } from './protocol';
import type { StoredItem } from './storage';

interface Student {
  readonly id: string;
  readonly exams?: readonly Pick<StudentExam, 'sittings'>[];
}

const sittingIdOf = (item: StoredItem) => ('work' in item ? item.work.sitting.id : item.sitting);

/**
 * Whether a browser still needs the paper and the machines of a sitting that isn't open. `student` is who is signed in.
 * Stored input is never among the remains: only the server's receipt removes it, and with it a sitting can be rebuilt.
 */
export function isStillNeeded(sitting: string, student: Student | null, stored: readonly StoredItem[]): boolean {
  const items = stored.filter((item) => sittingIdOf(item) === sitting);
  if (!student) return items.length > 0;

  const listed = student.exams?.flatMap(({ sittings }) => sittings).find(({ id }) => id === sitting);
  if (listed) return !listed.end || items.some((item) => 'from' in item);

  // It has begun since the list was made, or is somebody else's.
  return items.some((item) => item.student === student.id);
}

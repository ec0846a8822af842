import type { StudentExam } from './protocol';
import { inputKey, type SittingStorage, type StoredItem } from './storage';

interface Student {
  readonly id: string;
  readonly exams?: readonly Pick<StudentExam, 'sittings'>[];
}

const sittingIdOf = (item: StoredItem) => ('work' in item ? item.work.sitting.id : item.sitting);

/**
 * Whether a browser still needs the paper and the machines of a sitting that isn't open. `student` is who is signed in.
 * Unsent input is never among the remains: only the server's receipt removes it, and with it a sitting can be rebuilt.
 */
export function isStillNeeded(sitting: string, student: Student | null, stored: readonly StoredItem[]): boolean {
  const items = stored.filter((item) => sittingIdOf(item) === sitting);
  if (!student) return items.length > 0;

  const listed = student.exams?.flatMap(({ sittings }) => sittings).find(({ id }) => id === sitting);
  if (listed) return !listed.end || items.some((item) => 'from' in item);

  // It has begun since the list was made, or is somebody else's.
  return items.some((item) => item.student === student.id);
}

/** Deletes a sitting's snapshot, and the input that the server has. */
export async function deleteStoredRemains(storage: SittingStorage, sitting: string): Promise<void> {
  await storage.delete(sitting);

  const input = (await storage.all()).filter((item) => 'from' in item);
  const received = input.filter((item) => item.sitting === sitting && item.isReceived);
  await Promise.all(received.map((item) => storage.delete(inputKey(item))));
}

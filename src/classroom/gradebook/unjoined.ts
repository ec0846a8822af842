import { MEMBER_PREFIX } from '../live/protocol';
import type { GradebookRow } from './gradebook';

/** The rows of those on the roster who haven't joined the class server. A namesake's `name` has their ID. */
export function unjoinedIn(rows: readonly GradebookRow[]): (GradebookRow & { name: string })[] {
  return rows.flatMap((row) => {
    const [{ listed }] = row.student;
    if (!listed || row.student.some(({ sender }) => sender?.startsWith(MEMBER_PREFIX))) return [];

    const id = row.flags.includes('namesake') && (listed.id || listed.email);
    return { ...row, name: id ? `${listed.name} (${id})` : listed.name };
  });
}

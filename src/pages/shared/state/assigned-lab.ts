/**
 * Passes a lab from the studio to the class page. A new tab starts with a copy of its opener's session storage.
 * An address won't do: anybody could send the instructor a link that changes the course.
 */
import type { LabFiles } from '../../../lab/format/files';

const KEY = 'quorate.assigned-lab';

export const keepAssignedLab = (files: LabFiles): void => sessionStorage.setItem(KEY, JSON.stringify(files));

/** Rejects if the browser refuses to store the lab. */
export async function assignToClass(files: LabFiles): Promise<void> {
  keepAssignedLab(files);
  open('class.html#course');
  forgetAssignedLab();
}

export function assignedLab(): LabFiles | null {
  try {
    return JSON.parse(sessionStorage.getItem(KEY) ?? 'null');
  } catch {
    // Storage is blocked, so the studio has passed nothing.
    return null;
  }
}

export const forgetAssignedLab = (): void => sessionStorage.removeItem(KEY);

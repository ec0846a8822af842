import type { LabFiles } from '../format/files';

/** The file of a drill's lab from which the debrief is made. With it, a lab needs no library, and may have an instructor's causes. */
export const ANSWER_KEY = 'drill.json';
/** The file that makes a lab a set of drills. */
export const SET_FILE = 'drill-set.json';

/** The lab of the student with this seed: their own drill if `files` is a set, and otherwise `files`. Throws LabError. */
export async function labOfStudent(files: LabFiles, seed: number | undefined): Promise<LabFiles> {
  if (files[SET_FILE] === undefined || seed === undefined) return files;
  return (await import('./drill-set')).drillOfStudent(files, seed);
}

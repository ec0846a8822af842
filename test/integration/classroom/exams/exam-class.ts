import { courseChanges } from '../../../../src/classroom/gradebook/course-changes';
import type { ClassClient } from '../../../../src/classroom/live/client';
import type { SittingStorage, StoredItem } from '../../../../src/classroom/sittings/storage';
import { syllabusFiles } from '../../../../src/course/syllabus/files';
import { readSyllabus } from '../../../../src/course/syllabus/read';
import type { LabFiles } from '../../../../src/lab/format/files';
import { labFiles } from '../computer';

export const EXAM = 'final';
export const EXAM_MINUTES = 30;
export const MINUTE = 60_000;

const untimed = labFiles(EXAM);
export const EXAM_FILES: LabFiles = {
  ...untimed,
  'lab.yaml': `${untimed['lab.yaml']}format: 12\nminutes: ${EXAM_MINUTES}\ngradeAfterRestart: true\n`,
  'en.md': '# The secret paper',
};

/** Gives the class a course of that exam and a drill set. */
export async function handOutExam(instructor: ClassClient, files = EXAM_FILES): Promise<void> {
  const text = JSON.stringify({ title: 'Course', days: [{ activities: [{ lab: EXAM }, { drills: 'any' }] }] });
  const course = readSyllabus(syllabusFiles(text, new Map([[EXAM, files]])), []);
  for (const entry of courseChanges(new Map(), null, course)) await instructor.saveEntry(...entry);
}

/** A browser's storage. `beforeWrite` may throw, as a full disk does. */
export function memoryStorage(beforeWrite = () => {}): SittingStorage {
  const items = new Map<string, StoredItem>();
  return {
    all: async () => structuredClone([...items.values()]),
    async put(key, item) {
      beforeWrite();
      items.set(key, structuredClone(item));
    },
    async delete(key) {
      beforeWrite();
      items.delete(key);
    },
  };
}

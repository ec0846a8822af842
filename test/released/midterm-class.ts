// The class that 1.3.0 stored, and the browser in which Student H sat its Midterm.
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { readGradebookBackup } from '../../src/classroom/gradebook/backup';
import type { SittingStorage, StoredItem } from '../../src/classroom/sittings/storage';
import { localGrader } from '../../src/cli/grade/graders';
import { memoryStorage } from '../integration/classroom/exams/exam-class';
import { servedClass } from '../integration/grades/served-class';
import { textOf } from './stored';

export const FOLDER = 'test/released/1.3.0';
export const MIDTERM = 'class-exam-e59a5b09e4';
export const STUDENT_H = { id: 'class-8N95SHFYXCZD', code: 'CEU5-Z9F3-7W54-KHNL', sitting: 'CFVGLRYBYSYG7KNW' };

export const fromClassFile = () => servedClass(localGrader(), gunzipSync(readFileSync(`${FOLDER}/class.db.gz`)));

/** A new class, which has another secret and no members. */
export async function fromBackup() {
  const served = await servedClass(localGrader());
  const instructor = served.client(served.store.secret);
  const { entries } = readGradebookBackup(readFileSync(`${FOLDER}/backup.json`));

  for (const [key, value] of entries) await instructor.saveEntry(key, value);
  return served;
}

/** What Student H's browser kept of the sitting. The server has the first of its two commands. */
export async function storedSitting(): Promise<SittingStorage> {
  const browser: { databases: { name: string; stores: Record<string, Record<string, StoredItem>> }[] } = JSON.parse(
    textOf(FOLDER, 'sitting.storage.json.br'),
  );
  const items = browser.databases.find(({ name }) => name === 'quorate-sittings')?.stores.items ?? {};

  const storage = memoryStorage();
  for (const [key, item] of Object.entries(items)) await storage.put(key, item);
  return storage;
}

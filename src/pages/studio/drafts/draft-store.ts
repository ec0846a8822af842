import type { DBSchema } from 'idb';
import { connectDatabase } from '../../../engine/persistence/connection';
import type { LabFiles } from '../../../lab/format/files';
import type { ScenarioSteps } from '../scenario/steps';

/** A lab being written, as stored in IndexedDB. */
export interface Draft {
  readonly key: string;
  readonly files: LabFiles;
  /**
   * Only a draft of an exercise has these: the files as they were last built, from which edits by hand differ.
   * Before its first build there are none, or only the exercise of an imported lab.
   */
  readonly generated?: LabFiles;
  /** Only a recorded scenario has this. */
  readonly steps?: ScenarioSteps;
  /** Incremented on every write, so that a tab can detect another tab's changes. */
  readonly revision: number;
  /** Unix ms. */
  readonly changed: number;
}

interface Database extends DBSchema {
  drafts: { key: string; value: Draft };
}

export const newKey = (): string => crypto.getRandomValues(new BigUint64Array(1))[0]?.toString(36) ?? '';

const withDatabase = connectDatabase<Database>('quorate-studio', 'drafts', { keyPath: 'key' });

/** The drafts stored in this browser. Every method rejects if storage is unavailable. */
export const draftStore = {
  /** Newest first. */
  list: async () =>
    (await withDatabase((database) => database.getAll('drafts'))).sort((one, other) => other.changed - one.changed),
  find: (key: string) => withDatabase((database) => database.get('drafts', key)),
  remove: (key: string) => withDatabase((database) => database.delete('drafts', key)),
  /** Returns the draft as written. If another tab has changed it, it gets a new key, so that both versions are kept. */
  put: ({ key, revision, ...content }: Omit<Draft, 'changed'>) =>
    withDatabase(async (database): Promise<Draft> => {
      const { store, done } = database.transaction('drafts', 'readwrite');
      const hasConflict = ((await store.get(key))?.revision ?? revision) !== revision;
      const draft = { ...content, key: hasConflict ? newKey() : key, revision: revision + 1, changed: Date.now() };
      await Promise.all([store.put(draft), done]);
      return draft;
    }),
};

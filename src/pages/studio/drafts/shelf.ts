import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import type { LabFiles } from '../../../lab/format/files';

/** A lab in the making. */
export interface Draft {
  readonly key: string;
  readonly files: LabFiles;
  /** How often it was written: a tab that knows a lower number has missed what another one wrote. */
  readonly revision: number;
  /** Unix ms. */
  readonly changed: number;
}

interface Database extends DBSchema {
  drafts: { key: string; value: Draft };
}

export const newKey = (): string => crypto.getRandomValues(new BigUint64Array(1))[0]?.toString(36) ?? '';

/** Opened for each use: a browser may close a database at any time. */
async function use<R>(act: (database: IDBPDatabase<Database>) => Promise<R>): Promise<R> {
  const database = await openDB<Database>('quorate-studio', 1, {
    upgrade: (fresh) => void fresh.createObjectStore('drafts', { keyPath: 'key' }),
  });
  return act(database).finally(() => database.close());
}

/** The drafts in this browser. Everything rejects where it refuses storage. */
export const shelf = {
  /** The newest first. */
  list: async () =>
    (await use((database) => database.getAll('drafts'))).sort((one, other) => other.changed - one.changed),
  find: (key: string) => use((database) => database.get('drafts', key)),
  remove: (key: string) => use((database) => database.delete('drafts', key)),
  /** Gives the draft as it was written: under a new key where another tab has changed it, so that both stay. */
  put: ({ key, files, revision }: Omit<Draft, 'changed'>) =>
    use(async (database): Promise<Draft> => {
      const { store, done } = database.transaction('drafts', 'readwrite');
      const overtaken = ((await store.get(key))?.revision ?? revision) !== revision;
      const draft = { key: overtaken ? newKey() : key, files, revision: revision + 1, changed: Date.now() };
      await Promise.all([store.put(draft), done]);
      return draft;
    }),
};

import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import type { StoredData, WorldStore } from './world-store';

interface Database extends DBSchema {
  worlds: { key: string; value: StoredData[keyof StoredData] };
}

/**
 * Keeps worlds in IndexedDB; every method rejects where the browser refuses storage. The present world, which is asked for first, is on
 * its way at once: browsers take their time to open a database.
 */
export function indexedDbStore(name = 'quorate'): WorldStore {
  let opened: Promise<IDBPDatabase<Database>> | null = null;
  const close = () => {
    opened = null;
  };
  /** A browser may close a database at any time, and opens it again for who asks. */
  const use = async <R>(act: (database: IDBPDatabase<Database>) => Promise<R>): Promise<R> => {
    opened ??= openDB<Database>(name, 1, {
      upgrade: (database) => void database.createObjectStore('worlds'),
      blocking: (_version, _blocked, event) => {
        (event.target as IDBDatabase).close();
        close();
      },
      terminated: close,
    });
    try {
      return await act(await opened);
    } catch (error) {
      close();
      throw error;
    }
  };
  const read: WorldStore['read'] = (key) =>
    use(async (database) => ((await database.get('worlds', key)) as StoredData[typeof key] | undefined) ?? null);
  let early: Promise<string | null> | null = read('current');
  // Whoever takes it hears of the failure.
  early.catch(() => {});
  return {
    read(key) {
      const present = key === 'current' ? early : null;
      if (present) early = null;
      return (present as ReturnType<typeof read<typeof key>> | null) ?? read(key);
    },
    write: (values) =>
      use(async (database) => {
        const transaction = database.transaction('worlds', 'readwrite');
        const puts = Object.entries(values).map(async ([key, value]) => {
          if (value === undefined) return;
          try {
            return transaction.store.put(value, key);
          } catch (error) {
            // A value that is refused at once would leave those before it written.
            transaction.abort();
            throw error;
          }
        });
        await Promise.all([...puts, transaction.done]);
      }),
    remove: (key) => use((database) => database.delete('worlds', key)),
  };
}

/** Keeps worlds in memory: Node, tests, and browsers without storage. */
export function memoryStore(): WorldStore {
  const values = new Map<string, StoredData[keyof StoredData]>();
  return {
    read: async (key) => (structuredClone(values.get(key)) as StoredData[typeof key] | undefined) ?? null,
    write: async (changes) => {
      for (const [key, value] of Object.entries(changes))
        if (value !== undefined) values.set(key, structuredClone(value));
    },
    remove: async (key) => void values.delete(key),
  };
}

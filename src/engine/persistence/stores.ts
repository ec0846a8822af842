import type { DBSchema } from 'idb';
import { connectDatabase } from './connection';
import type { StoredData, WorldStore } from './world-store';

interface Database extends DBSchema {
  worlds: { key: string; value: StoredData[keyof StoredData] };
}

/** A store in IndexedDB. Every method rejects if the browser denies storage. */
export function indexedDbStore(name = 'quorate'): WorldStore {
  const use = connectDatabase<Database>(name, 'worlds');
  const read: WorldStore['read'] = (key) =>
    use(async (database) => ((await database.get('worlds', key)) as StoredData[typeof key] | undefined) ?? null);
  // Opening is slow, so it starts now. The first read tries again, and reports a failure.
  use(async () => {}).catch(() => {});

  return {
    read,
    write: (values, durability) =>
      use(async (database) => {
        const transaction = database.transaction('worlds', 'readwrite', { durability: durability ?? 'relaxed' });
        const requests: Promise<unknown>[] = [transaction.done];
        try {
          for (const [key, value] of Object.entries(values)) {
            if (value === null) requests.push(transaction.store.delete(key));
            else if (value !== undefined) requests.push(transaction.store.put(value, key));
          }
          // A prompt waits for this write, and committing now spares it a round trip.
          transaction.commit();
        } catch (error) {
          // `put` can throw synchronously. Without the abort, the values before it would be committed.
          transaction.abort();
          requests.push(Promise.reject(error));
        }
        await Promise.all(requests).catch((error: unknown) => Promise.reject(transaction.error ?? error));
      }),
    remove: (key) => use((database) => database.delete('worlds', key)),
  };
}

/** A store in memory, for Node, tests and browsers without storage. */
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

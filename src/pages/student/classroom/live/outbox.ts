import { type IDBPDatabase, openDB } from 'idb';
import { create } from 'zustand';
import { Outbox, type Unsent } from '../../../../classroom/record/outbox';

const STORE = 'results';

async function withDatabase<R>(access: (database: IDBPDatabase) => Promise<R>): Promise<R | undefined> {
  try {
    const database = await openDB('quorate-outbox', 1, { upgrade: (created) => void created.createObjectStore(STORE) });
    return await access(database).finally(() => database.close());
  } catch {
    // The status line already says that nothing can be saved.
    return undefined;
  }
}

export const useOutbox = create<{ unsent: readonly Unsent[] }>()(() => ({ unsent: [] }));

/** Its items outlast the tab, unless the browser refuses storage. */
export const outbox = new Outbox(
  {
    all: async () => (await withDatabase((database) => database.getAll(STORE))) ?? [],
    put: (key, item) => withDatabase((database) => database.put(STORE, item, key)),
    delete: (key) => withDatabase((database) => database.delete(STORE, key)),
  },
  (unsent) => useOutbox.setState({ unsent }),
);

import type { IDBPDatabase } from 'idb';
import { create } from 'zustand';
import { Outbox, type Unsent } from '../../../../classroom/record/outbox';
import { connectDatabase } from '../../../../engine/persistence/connection';

const STORE = 'results';

const connection = connectDatabase('quorate-outbox', STORE);

/** A failure is ignored, because the status line already says that nothing can be saved. */
const withDatabase = <R>(access: (database: IDBPDatabase) => Promise<R>) => connection(access).catch(() => undefined);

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

import { type IDBPDatabase, openDB } from 'idb';
import type { SittingStorage } from '../../../../classroom/sittings/storage';

const STORE = 'items';

let opened: Promise<IDBPDatabase> | undefined;

async function database(): Promise<IDBPDatabase> {
  opened ??= openDB('quorate-sittings', 1, { upgrade: (created) => void created.createObjectStore(STORE) });
  return opened;
}

/** Only `put` reports a failure. A browser without storage can still sit an exam while it reaches the server. */
export const sittingStorage: SittingStorage = {
  all: () =>
    database()
      .then((items) => items.getAll(STORE))
      .catch(() => []),
  put: async (key, item) => (await database()).put(STORE, item, key),
  delete: (key) =>
    database()
      .then((items) => items.delete(STORE, key))
      .catch(() => {}),
};

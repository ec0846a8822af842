import type { SittingStorage } from '../../../../classroom/sittings/storage';
import { connectDatabase } from '../../../../engine/persistence/connection';

const STORE = 'items';

const withDatabase = connectDatabase('quorate-sittings', STORE);

/** Only `put` reports a failure. A browser without storage can still sit an exam while it reaches the server. */
export const sittingStorage: SittingStorage = {
  all: () => withDatabase((database) => database.getAll(STORE)).catch(() => []),
  put: (key, item) => withDatabase((database) => database.put(STORE, item, key)),
  delete: (key) => withDatabase((database) => database.delete(STORE, key)).catch(() => {}),
};

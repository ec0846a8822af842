import { type DBSchema, type IDBPDatabase, openDB } from 'idb';

/** Runs an operation on the database. It rejects if the browser denies storage. */
type WithDatabase<Schema> = <R>(operation: (database: IDBPDatabase<Schema>) => Promise<R>) => Promise<R>;

/** Errors of a connection that the browser has closed. WebKit gives the second, and sends no event. */
const CLOSED = ['InvalidStateError', 'UnknownError'];

/**
 * Connects to an IndexedDB database with one store. A browser may close a connection at any time, so it is opened on demand.
 * An operation that meets a closed connection runs once more, and must therefore be a single transaction.
 */
export function connectDatabase<Schema extends DBSchema | unknown = unknown>(
  name: string,
  store: string,
  options?: IDBObjectStoreParameters,
): WithDatabase<Schema> {
  let current: Promise<IDBPDatabase<Schema>> | undefined;

  const drop = (connection: Promise<IDBPDatabase<Schema>>) => {
    if (current === connection) current = undefined;
    connection.then(
      (database) => database.close(),
      () => {},
    );
  };
  const open = () => {
    const connection: Promise<IDBPDatabase<Schema>> = openDB<Schema>(name, 1, {
      upgrade: (created) => void (created as IDBPDatabase).createObjectStore(store, options),
      // Another page is deleting the database, and waits for this one.
      blocking: () => drop(connection),
      terminated: () => drop(connection),
    });
    return connection;
  };
  const attempt: WithDatabase<Schema> = async (operation) => {
    current ??= open();
    const connection = current;
    const database = await connection.catch((error: unknown) => {
      drop(connection);
      throw error;
    });
    try {
      return await operation(database);
    } catch (error) {
      if (isClosed(error)) drop(connection);
      throw error;
    }
  };

  return (operation) =>
    attempt(operation).catch((error) => (isClosed(error) ? attempt(operation) : Promise.reject(error)));
}

const isClosed = (error: unknown) => error instanceof DOMException && CLOSED.includes(error.name);

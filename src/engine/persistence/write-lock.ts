/** A cross-tab lock, so that only one tab writes to the store. It is held until the tab closes. */
export interface WriteLock {
  /** Whether no other tab held the lock when it was requested. */
  readonly wasFree: Promise<boolean>;
  /** Resolves when this tab holds the lock. */
  readonly acquired: Promise<void>;
}

const LOCK_NAME = 'quorate.world';

export function requestWriteLock(): WriteLock {
  const locks = navigator.locks as LockManager | undefined;
  return locks ? withWebLocks(locks) : withIndexedDb();
}

function withWebLocks(locks: LockManager): WriteLock {
  const holdForever = () => new Promise<never>(() => {});
  let grant = () => {};
  const acquired = new Promise<void>((resolve) => {
    grant = resolve;
  });
  const wasFree = new Promise<boolean>((resolve) => {
    const request = locks.request(LOCK_NAME, { ifAvailable: true }, (lock) => {
      resolve(lock !== null);
      if (lock) {
        grant();
        return holdForever();
      }
      return locks.request(LOCK_NAME, () => {
        grant();
        return holdForever();
      });
    });
    // If site data is blocked, nothing can be stored and no lock is needed.
    request.catch(() => {
      resolve(true);
      grant();
    });
  });
  return { wasFree, acquired };
}

/** An open that takes longer than this is assumed to be blocked by another tab. */
const BLOCKED_AFTER_MS = 600;

/**
 * Fallback for plain HTTP, which has no Web Locks. An IndexedDB upgrade waits until every other connection has closed,
 * and upgrades are served in order. Using the time as the version makes every open an upgrade.
 */
function withIndexedDb(): WriteLock {
  let grant = () => {};
  const acquired = new Promise<void>((resolve) => {
    grant = resolve;
  });
  const open = (version: number) => {
    const request = indexedDB.open(LOCK_NAME, version);
    // The open connection is the lock, so it is never closed.
    request.onsuccess = grant;
    // VersionError: an earlier tab's clock was ahead. Any other error: site data is blocked, so no lock is needed.
    request.onerror = () => (request.error?.name === 'VersionError' ? open(version * 2) : grant());
  };
  open(Date.now() * 1000 + Math.floor(Math.random() * 1000));
  const late = new Promise<false>((resolve) => setTimeout(() => resolve(false), BLOCKED_AFTER_MS));
  return { wasFree: Promise.race([acquired.then(() => true), late]), acquired };
}

/** A tab's place at the store: one at a time writes. */
export interface WriteLock {
  /** Whether it was free at once. */
  readonly wasFree: Promise<boolean>;
  /** Resolves when it is this tab's. */
  readonly acquired: Promise<void>;
}

const NAME = 'quorate.world';

export function requestWriteLock(): WriteLock {
  const locks = navigator.locks as LockManager | undefined;
  return locks ? byLock(locks) : byDatabase();
}

function byLock(locks: LockManager): WriteLock {
  const held = () => new Promise<never>(() => {});
  let grant = () => {};
  const acquired = new Promise<void>((resolve) => {
    grant = resolve;
  });
  const wasFree = new Promise<boolean>((resolve) => {
    const asked = locks.request(NAME, { ifAvailable: true }, (lock) => {
      resolve(lock !== null);
      if (lock) {
        grant();
        return held();
      }
      return locks.request(NAME, () => {
        grant();
        return held();
      });
    });
    // Where site data is blocked there is nothing to quarrel about.
    asked.catch(() => {
      resolve(true);
      grant();
    });
  });
  return { wasFree, acquired };
}

/** How long a seat that is free takes to be given; a tab that waits longer stands behind another. */
const FREE_MS = 600;

/**
 * Plain http has no locks. A database does the same: it gets a new version only when nobody has it open any more, and
 * who asked first is first. The version is the time, so that it is always a new one.
 */
function byDatabase(): WriteLock {
  let grant = () => {};
  const acquired = new Promise<void>((resolve) => {
    grant = resolve;
  });
  const ask = (version: number) => {
    const request = indexedDB.open(NAME, version);
    // The open database is the seat: it is never closed.
    request.onsuccess = grant;
    // (Somebody's clock was ahead.) Where site data is blocked there is nothing to quarrel about.
    request.onerror = () => (request.error?.name === 'VersionError' ? ask(version * 2) : grant());
  };
  ask(Date.now() * 1000 + Math.floor(Math.random() * 1000));
  const late = new Promise<false>((resolve) => setTimeout(() => resolve(false), FREE_MS));
  return { wasFree: Promise.race([acquired.then(() => true), late]), acquired };
}

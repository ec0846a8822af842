/** A tab's place at the store: one at a time writes. */
export interface Seat {
  /** Whether it was free at once. */
  readonly first: Promise<boolean>;
  /** Resolves when it is this tab's. */
  readonly mine: Promise<void>;
}

const NAME = 'quorate.world';

export function takeSeat(): Seat {
  const locks = navigator.locks as LockManager | undefined;
  return locks ? byLock(locks) : byDatabase();
}

function byLock(locks: LockManager): Seat {
  const held = () => new Promise<never>(() => {});
  let sit = () => {};
  const mine = new Promise<void>((resolve) => {
    sit = resolve;
  });
  const first = new Promise<boolean>((resolve) => {
    const asked = locks.request(NAME, { ifAvailable: true }, (lock) => {
      resolve(lock !== null);
      if (lock) {
        sit();
        return held();
      }
      return locks.request(NAME, () => {
        sit();
        return held();
      });
    });
    // Where site data is blocked there is nothing to quarrel about.
    asked.catch(() => {
      resolve(true);
      sit();
    });
  });
  return { first, mine };
}

/** How long a seat that is free takes to be given; a tab that waits longer stands behind another. */
const FREE_MS = 600;

/**
 * Plain http has no locks. A database does the same: it gets a new version only when nobody has it open any more, and
 * who asked first is first. The version is the time, so that it is always a new one.
 */
function byDatabase(): Seat {
  let sit = () => {};
  const mine = new Promise<void>((resolve) => {
    sit = resolve;
  });
  const ask = (version: number) => {
    const request = indexedDB.open(NAME, version);
    // The open database is the seat: it is never closed.
    request.onsuccess = sit;
    // (Somebody's clock was ahead.) Where site data is blocked there is nothing to quarrel about.
    request.onerror = () => (request.error?.name === 'VersionError' ? ask(version * 2) : sit());
  };
  ask(Date.now() * 1000 + Math.floor(Math.random() * 1000));
  const late = new Promise<false>((resolve) => setTimeout(() => resolve(false), FREE_MS));
  return { first: Promise.race([mine.then(() => true), late]), mine };
}

/** A cross-tab lock, so that only one tab's engine runs on the store. */
export interface WriteLock {
  /** Resolves when this tab holds the lock. Calls `onBusy` if another tab has it. */
  acquire(onBusy: () => void): Promise<void>;
  /** Asks the tab that holds the lock for it. */
  takeOver(): void;
  /** Answers other tabs that ask. The lock is released if `handOver` resolves to true. */
  serve(handOver: () => Promise<boolean>): void;
}

type Release = () => void;

/** Tabs of earlier releases use this name too. */
const LOCK_NAME = 'quorate.world';
/** Earlier releases take any message on the lock's own channel for a request. */
const HOLDER_CHANNEL = 'quorate.world.holder';
const BUSY_AFTER_MS = 600;
/** The page before a reload may keep the lock for this long, if a command has hung it. */
const RELOAD_MS_MAX = 4_000;
/** The request is repeated, since the other tab may still be starting. */
const ASK_EVERY_MS = 1_000;

export function requestWriteLock(): WriteLock {
  const channel = new BroadcastChannel(LOCK_NAME);
  const requestedAt = performance.now();
  const first = lock();
  const holder = watchHolder();
  let release: Release | undefined;
  let isWanted = false;
  let want = () => {};
  const wanted = new Promise<void>((resolve) => {
    want = resolve;
  });

  function ask(): void {
    if (release) return;
    channel.postMessage('take-over');
    setTimeout(ask, ASK_EVERY_MS);
  }

  return {
    async acquire(onBusy) {
      let wasBusy = false;
      const timer = setTimeout(() => {
        wasBusy = true;
        onBusy();
      }, BUSY_AFTER_MS);
      let granted = await first;
      clearTimeout(timer);

      if (wasBusy && holder.isKnown && !isWanted && performance.now() - requestedAt > RELOAD_MS_MAX) {
        // The other tab may only be reloading, and a forgotten tab must not take its place.
        granted();
        await wanted;
        granted = await lock();
      }

      holder.announce();
      release = () => {
        holder.close();
        granted();
      };
    },
    takeOver() {
      if (!isWanted) ask();
      isWanted = true;
      want();
    },
    serve(handOver) {
      const answer = async () => {
        channel.onmessage = null;
        if (await handOver()) release?.();
        else channel.onmessage = answer;
      };
      channel.onmessage = answer;
    },
  };
}

/** Finds out whether another tab has the lock. A long wait doesn't tell, because a slow disk delays the fallback too. */
function watchHolder() {
  const channel = new BroadcastChannel(HOLDER_CHANNEL);
  let isKnown = false;

  channel.onmessage = ({ data }) => {
    isKnown ||= data === 'held';
  };
  channel.postMessage('who');

  return {
    get isKnown() {
      return isKnown;
    },
    /** Tells the tabs that are waiting, and those that come later, that this one has the lock. */
    announce() {
      channel.onmessage = ({ data }) => data === 'who' && channel.postMessage('held');
      channel.postMessage('held');
    },
    close: () => channel.close(),
  };
}

function lock(): Promise<Release> {
  const locks = navigator.locks as LockManager | undefined;

  return new Promise((grant) => {
    if (!locks) return lockDatabase(grant);
    // If site data is blocked, nothing can be stored and no lock is needed.
    locks.request(LOCK_NAME, () => new Promise<void>((release) => grant(release))).catch(() => grant(() => {}));
  });
}

/**
 * Fallback for plain HTTP, which has no Web Locks. The lock is an open connection to an empty database, held by the tab
 * that created it. Deleting a database waits until every connection has closed, and requests are served in order.
 *
 * Earlier releases wait in the same way, by raising its version. Deleting also frees a browser in which that reached its limit.
 */
function lockDatabase(grant: (release: Release) => void): void {
  try {
    const deletion = indexedDB.deleteDatabase(LOCK_NAME);
    const request = indexedDB.open(LOCK_NAME);

    let isCreator = false;
    request.onupgradeneeded = () => {
      isCreator = true;
    };
    request.onsuccess = () => {
      // A browser that fails to delete would be asked for ever.
      if (isCreator || deletion.error) return grant(() => request.result.close());

      // Another tab came between the two requests.
      request.result.close();
      lockDatabase(grant);
    };
    // Site data is blocked, so no lock is needed.
    request.onerror = () => grant(() => {});
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    grant(() => {});
  }
}

import { createJSONStorage } from 'zustand/middleware';

/** Terminal screens are large, and the only thing here that may be dropped to make room. */
export const SCREEN_PREFIX = 'quorate.screen.';

function tryWrite(key: string, text: string): boolean {
  try {
    localStorage.setItem(key, text);
    return true;
  } catch {
    // Storage is blocked or full.
    return false;
  }
}

/** A localStorage wrapper that never throws. If site data is blocked, writes are dropped and reads return null. */
export const browserStorage = {
  /** How many writes this page has had to drop. */
  droppedWrites: 0,

  read(key: string): string | null {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  },
  write(key: string, text: string): void {
    if (tryWrite(key, text)) return;

    browserStorage.removeAll(SCREEN_PREFIX);
    if (!tryWrite(key, text)) browserStorage.droppedWrites++;
  },
  /** The keys that begin with `prefix`. */
  keys(prefix: string): string[] {
    try {
      return Object.keys(localStorage).filter((key) => key.startsWith(prefix));
    } catch {
      // Storage is blocked, so it holds nothing.
      return [];
    }
  },
  remove(key: string): void {
    if (browserStorage.read(key) !== null) localStorage.removeItem(key);
  },
  removeAll(prefix: string): void {
    for (const key of browserStorage.keys(prefix)) browserStorage.remove(key);
  },
};

/** For zustand's `persist`, whose own storage throws from `setState` once it is full. */
export const persistStorage = <State>() =>
  createJSONStorage<State>(() => ({
    getItem: browserStorage.read,
    setItem: browserStorage.write,
    removeItem: browserStorage.remove,
  }));

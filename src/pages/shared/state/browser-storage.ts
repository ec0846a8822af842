/** A localStorage wrapper that never throws. If site data is blocked, writes are dropped and reads return null. */
export const browserStorage = {
  read(key: string): string | null {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  },
  write(key: string, text: string): void {
    try {
      localStorage.setItem(key, text);
    } catch {
      // Storage is blocked or full. Callers treat stored values as optional.
    }
  },
  /** Removes every key that begins with `prefix`. */
  removeAll(prefix: string): void {
    try {
      for (const key of Object.keys(localStorage)) if (key.startsWith(prefix)) localStorage.removeItem(key);
    } catch {
      // Storage is blocked, so it holds nothing.
    }
  },
};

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
};

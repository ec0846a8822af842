/** The browser's storage for small texts; where site data is blocked it forgets at once, and nothing breaks. */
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
      // Blocked, or no room: the next visit begins without it.
    }
  },
};

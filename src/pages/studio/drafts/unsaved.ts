/** A page that is reloaded can't wait for IndexedDB, so it hands its last changes to the next page through sessionStorage. */
import type { Draft } from './draft-store';

const KEY = 'quorate.unsaved-draft';

/** The revision is the one that the changes were made to. */
type Unsaved = Omit<Draft, 'changed'>;

export function keepUnsaved(draft: Unsaved): void {
  try {
    sessionStorage.setItem(KEY, JSON.stringify(draft));
  } catch {
    // Storage is blocked or full. The browser has already asked whether to leave.
  }
}

export function takeUnsaved(key: string): Unsaved | undefined {
  try {
    const draft: Unsaved | null = JSON.parse(sessionStorage.getItem(KEY) ?? 'null');
    if (draft?.key !== key) return undefined;

    sessionStorage.removeItem(KEY);
    return draft;
  } catch {
    // Storage is blocked, so it holds nothing.
    return undefined;
  }
}

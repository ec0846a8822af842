/** A page that is reloaded can't wait for IndexedDB, so it hands its last changes to the next page through sessionStorage. */
import type { Draft } from './draft-store';

const KEY = 'quorate.unsaved-draft';

interface Unsaved {
  /** Its revision is the one that the changes were made to. */
  readonly draft: Omit<Draft, 'changed'>;
  /** When the page began its last write, in Unix ms. */
  readonly writeBegan: number;
  readonly leftAt: number;
}

export function keepUnsaved(unsaved: Unsaved): void {
  try {
    sessionStorage.setItem(KEY, JSON.stringify(unsaved));
  } catch {
    // Storage is blocked or full. The browser has already asked whether to leave.
  }
}

export function takeUnsaved(key: string): Unsaved | undefined {
  try {
    const unsaved: Unsaved | null = JSON.parse(sessionStorage.getItem(KEY) ?? 'null');
    if (unsaved?.draft.key !== key) return undefined;

    sessionStorage.removeItem(KEY);
    return unsaved;
  } catch {
    // Storage is blocked, so it holds nothing.
    return undefined;
  }
}

import { browserStorage } from '../../shared/state/browser-storage';

const KEY = 'quorate.errata';

/** The text of the instructor's file that was added in this browser. */
export const addedErrata = (): string | null => browserStorage.read(KEY) || null;

export const keepAddedErrata = (content: string | null) => browserStorage.write(KEY, content ?? '');

import type { Lock } from '../../../world/lab';
import { useSession } from './session';

/** Whether the open lab withholds an aid. The engine enforces it; the page only explains. */
export const useLocked = (lock: Lock): boolean => useSession(({ view }) => view.locked.includes(lock));

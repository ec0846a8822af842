import type { AttemptPolicy } from '../../../engine/policy/attempt-policy';
import { useSession } from './session';

/** What the open attempt may show and offer. */
export const usePolicy = (): AttemptPolicy => useSession(({ view }) => view.policy);

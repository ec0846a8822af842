import { useSession } from '../shared/state/session';
import { useIsTimeShown } from './dock/time-shown';
import { FIRST_LAB } from './first-lab';

/** The first lab before its first change. A newcomer has one thing to do there, and nothing yet to break or to enlarge. */
export function useIsFirstLook(): boolean {
  const isTimeShown = useIsTimeShown();
  const isUntouched = useSession(({ view }) => view.labId === FIRST_LAB && !view.hasWork && view.playback === null);

  return isUntouched && !isTimeShown;
}

import { act } from '../../shared/state/actions';
import { chooseMode } from '../../shared/state/lab-modes';
import { useSession } from '../../shared/state/session';
import { useProgress } from '../course/progress';
import { useAttempts } from '../drills/attempts';
import { nextLab } from '../lab/next-lab';
import { prefetchLab } from '../offline/prefetch-world';
import { navigate } from '../pages';
import { storedSyllabus } from '../syllabus/state';
import { FINAL_LABS, ticketAfter } from './position';
import { unitsOf } from './units';

/** Goes on from a completed lab: to the next one, to the course page where a unit's ticket is due, or to the end of the course. */
export async function onward(lab: string, isChallenge: boolean): Promise<void> {
  // An instructor's course has its own order, which its home page shows.
  if (await storedSyllabus()) return navigate('#home');
  const { labs, marks } = useSession.getState().view;
  const progress = useProgress.getState();
  const next = nextLab(lab, marks, labs, progress.order);
  if (next === undefined || FINAL_LABS.includes(lab)) return navigate('#finish');
  const record = { progress, marks, attempts: useAttempts.getState().attempts, predictions: [] };
  if (ticketAfter(unitsOf(record, labs), lab)) return navigate('#catalogue');
  if (isChallenge) chooseMode(next, 'challenge');
  await act.openLab(next);
}

/** Downloads the lab that `onward` is likely to open. */
export function prefetchNextLab(lab: string): void {
  const { labs, marks } = useSession.getState().view;
  const id = nextLab(lab, marks, labs, useProgress.getState().order);
  const next = labs.find((each) => each.id === id);
  if (next) prefetchLab(next);
}

import { create } from 'zustand';
import { browserStorage } from '../state/browser-storage';

const KEY = 'quorate.earlier-closed';
const REMEMBERED = 100;

/** The work whose notice of earlier behaviour the user has closed, oldest first. */
export const useClosedNotices = create(() => ({ closed: browserStorage.read(KEY)?.split('\n') ?? [] }));

export function setNoticeClosed(work: string, isClosed: boolean): void {
  const others = useClosedNotices.getState().closed.filter((each) => each !== work);
  const closed = isClosed ? [...others, work].slice(-REMEMBERED) : others;

  useClosedNotices.setState({ closed });
  browserStorage.write(KEY, closed.join('\n'));
}

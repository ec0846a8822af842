import { create } from 'zustand';
import { useSession } from '../../shared/state/session';

/** The live view, which stands still while the page is hidden, so that nothing is drawn for nobody. */
export const useVisibleView = create(() => ({ view: useSession.getState().view }));

function follow(): void {
  if (!document.hidden) useVisibleView.setState({ view: useSession.getState().view });
}

useSession.subscribe(follow);
document.addEventListener('visibilitychange', follow);

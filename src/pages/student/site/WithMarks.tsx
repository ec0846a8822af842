import type { ReactNode } from 'react';
import { EMPTY_VIEW } from '../../../engine/view';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { siteMessages } from './messages';

/** Holds its content back until the engine's first view has brought the labs' marks, or the engine has failed. */
export function WithMarks({ children }: { children: ReactNode }) {
  const t = useMessages(siteMessages);
  const isWaiting = useSession(({ view, trouble }) => view === EMPTY_VIEW && trouble === null);
  return isWaiting ? <progress className="site-waiting" aria-label={t.loadingProgress} /> : children;
}

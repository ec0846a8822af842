import type { ReactNode } from 'react';
import { EMPTY_VIEW } from '../../../engine/views/view';
import { useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';

const LOADING = { ko: '진도를 불러오는 중', en: 'Loading your progress' };

/** Holds its content back until the engine's first view has brought the labs' marks, or the engine has failed. */
export function WithMarks({ children }: { children: ReactNode }) {
  const translate = useTranslate();
  const isWaiting = useSession(({ view, trouble }) => view === EMPTY_VIEW && trouble === null);
  return isWaiting ? <progress className="site-waiting" aria-label={translate(LOADING)} /> : children;
}

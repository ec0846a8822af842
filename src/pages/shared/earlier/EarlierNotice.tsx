import { useSession } from '../state/session';
import { setNoticeClosed, useClosedNotices } from './closed-notices';
import { EarlierBanner } from './EarlierBanner';

/** Stays closed for this work, also after a reload. A lab's list is long and offers no choice, so it begins folded. */
export function EarlierNotice() {
  const work = useSession(({ view }) => view.earlier?.work);
  const isOutsideLabs = useSession(({ view }) => view.isOutsideLabs);
  const { closed } = useClosedNotices();
  if (work === undefined || closed.includes(work)) return null;

  return <EarlierBanner key={work} isExpanded={isOutsideLabs} close={() => setNoticeClosed(work, true)} />;
}

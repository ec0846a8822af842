import { EMPTY_VIEW } from '../../../engine/view';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { TypeIcon } from '../../shared/ui/icons';
import { FIRST_LAB } from '../first-lab';
import { type PageName, showWorkspace } from '../pages';
import { siteMessages } from './messages';

/** Leads back to the workspace, and says what is open there. */
export function TerminalButton({ page }: { page: PageName }) {
  const t = useMessages(siteMessages);
  const translate = useTranslate();
  const title = useSession(({ view }) => {
    // A first visit has a default lab, which the user never chose.
    if (view.undo === null) return undefined;

    return view.labs.find(({ id }) => id === view.lab?.id)?.title ?? view.cluster?.name;
  });

  // The home page's main button already leads a newcomer to that lab.
  const isUntouched = useSession(({ view }) => view === EMPTY_VIEW || (view.labId === FIRST_LAB && !view.hasWork));
  // A chapter opens its own terminal, so there it only leads back to work.
  const hasWork = useSession(({ view }) => view.hasWork || view.labId !== null);
  if (page === 'home' && isUntouched) return null;
  if (page === 'course' && (isUntouched || !hasWork)) return null;

  return (
    <button type="button" className="button site-workspace" onClick={showWorkspace}>
      <TypeIcon />
      {t.terminal} {title && <span>{translate(title)}</span>}
    </button>
  );
}

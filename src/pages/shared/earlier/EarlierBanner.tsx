import { useMessages, useTranslate } from '../../messages';
import { act } from '../state/actions';
import { useSession } from '../state/session';
import { earlierMessages } from './messages';
import '../ui/banners.css';
import './earlier.css';

/** Lists what the world keeps of an earlier release, and outside labs offers to drop it. */
export function EarlierBanner({ isExpanded, close }: { isExpanded: boolean; close: () => void }) {
  const { app } = useMessages();
  const t = useMessages(earlierMessages);
  const translate = useTranslate();
  const earlier = useSession(({ view }) => view.earlier);
  const isOutsideLabs = useSession(({ view }) => view.isOutsideLabs);
  if (!earlier) return null;

  return (
    <div className="page-banner earlier-banner" role="status">
      <details open={isExpanded}>
        <summary>{isOutsideLabs ? t.cluster : t.lab}</summary>
        <ul>
          {earlier.behaviours.map((text) => (
            <li key={text.en}>{translate(text)}</li>
          ))}
        </ul>
      </details>
      {isOutsideLabs && (
        <button type="button" className="button" onClick={act.currentBehaviour}>
          {t.useCurrent}
        </button>
      )}
      <button type="button" className="button" onClick={close}>
        {app.close}
      </button>
    </div>
  );
}

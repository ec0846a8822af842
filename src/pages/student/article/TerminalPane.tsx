import { lazy, Suspense, useDeferredValue, useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { Icon } from '../../shared/ui/icons';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { UndoButtons } from '../bar/UndoButtons';
import { closePane, startOver, usePane } from './chapter-terminal';
import { articleMessages } from './messages';

const ChapterCluster = lazy(() => import('./ChapterCluster'));

/** In CSS pixels: a window with room for the picture below 24 rows. */
const PICTURE_HEIGHT_MIN = 940;

/** The terminal beside a chapter. `onClose` is told when the reader puts it away. */
export function TerminalPane({ onClose }: { onClose: () => void }) {
  const t = useMessages(articleMessages);
  const { undo } = useMessages();
  const translate = useTranslate();
  const pane = usePane();
  const isOpen = useSession(({ view }) => pane.state === 'open' && view.labId === null);
  // React keeps a fallback for at least 300 ms. A deferred render waits for the download without showing one.
  const isClusterReady = useDeferredValue(isOpen, false);
  const hasWork = useSession(({ view }) => view.hasWork);
  const name = useSession(({ view }) => view.cluster?.name);
  const [hasPicture, setHasPicture] = useState(innerHeight >= PICTURE_HEIGHT_MIN);

  const close = () => {
    closePane();
    onClose();
  };

  const isWaiting = pane.state === 'preparing' || pane.state === 'installing' || (isOpen && !isClusterReady);

  return (
    <aside className="article-pane" aria-label={t.terminal}>
      <div className="article-pane-bar">
        {isOpen && (
          <button type="button" className="quiet-button" onClick={() => setHasPicture(!hasPicture)}>
            {hasPicture ? t.hideTopology : t.showTopology}
          </button>
        )}
        <bdi className="article-pane-name">{isOpen && name && translate(name)}</bdi>
        {isOpen && <UndoButtons />}
        {isOpen && hasWork && (
          <button type="button" className="bar-button" onClick={() => void startOver()}>
            {undo.reset}
          </button>
        )}
        <button
          type="button"
          className="bar-button article-pane-close"
          aria-label={t.close}
          title={t.close}
          disabled={pane.state === 'installing'}
          onClick={close}
        >
          <Icon>
            <path d="M3.5 3.5l9 9M12.5 3.5l-9 9" />
          </Icon>
        </button>
      </div>
      {isWaiting && (
        <p className="article-pane-note" role="status">
          <span className="spinner" aria-hidden="true" /> {t.preparing}
        </p>
      )}
      <PanelBoundary>
        <Suspense>{isOpen && isClusterReady && <ChapterCluster hasPicture={hasPicture} />}</Suspense>
      </PanelBoundary>
    </aside>
  );
}

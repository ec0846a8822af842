import { lazy, Suspense, useDeferredValue, useState } from 'react';
import type { Entry } from '../../../course/schema';
import { useMessages } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { Icon } from '../../shared/ui/icons';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { useChapter } from '../course/route';
import { closePane, openTerminal, startOver, usePane } from './chapter-terminal';
import { articleMessages } from './messages';
import { bringBackOwnSandbox, useHasOwnSandbox } from './own-sandbox';
import { sandboxClaim } from './sandbox-owner';
import { type TypingRequest, wantedBy } from './typing-request';

const ChapterCluster = lazy(() => import('./ChapterCluster'));

/** In CSS pixels: a window with room for the picture below 24 rows. */
const PICTURE_HEIGHT_MIN = 940;

const takeFocus = (element: HTMLElement | null) => element?.focus();

/** The terminal beside a chapter. `onClose` is told when the reader puts it away. */
export function TerminalPane({ entry, onClose }: { entry: Entry; onClose: () => void }) {
  const t = useMessages(articleMessages);
  const { undo } = useMessages();
  const pane = usePane();
  const isOpen = useSession(({ view }) => pane.state === 'open' && view.labId === null);
  // React keeps a fallback for at least 300 ms. A deferred render waits for the download without showing one.
  const isClusterReady = useDeferredValue(isOpen, false);
  const undoSteps = useSession(({ view }) => view.undo?.count ?? 0);
  const hasWork = useSession(({ view }) => view.hasWork);
  const hasOwnSandbox = useHasOwnSandbox(isOpen);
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
        <span className="bar-space" />
        {hasOwnSandbox && (
          <button
            type="button"
            className="bar-button"
            onClick={() => void bringBackOwnSandbox().then((isBack) => isBack && close(), showError)}
          >
            {t.bringBack}
          </button>
        )}
        {isOpen && undoSteps > 0 && (
          <button type="button" className="bar-button" onClick={act.undo}>
            {undo.action}
          </button>
        )}
        <Suspense>{isOpen && hasWork && <StartOver entry={entry} />}</Suspense>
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
      {pane.state === 'asking' && <SandboxQuestion request={pane.request} />}
      <PanelBoundary>
        <Suspense>{isOpen && isClusterReady && <ChapterCluster hasPicture={hasPicture} />}</Suspense>
      </PanelBoundary>
    </aside>
  );
}

function StartOver({ entry }: { entry: Entry }) {
  const { undo } = useMessages();
  const { chapter } = useChapter(entry);

  return (
    <button type="button" className="bar-button" onClick={() => void startOver(entry.id, chapter.after)}>
      {undo.reset}
    </button>
  );
}

function SandboxQuestion({ request }: { request: TypingRequest }) {
  const t = useMessages(articleMessages);
  const claim = sandboxClaim();
  const { chapter, part } = wantedBy(request);
  const isReturn = part === undefined && claim?.chapter === chapter && claim.aside !== undefined;
  const isOwnWork = claim === null || claim.isOwnWork || claim.aside?.isOwnWork;

  return (
    <div className="article-pane-note">
      {/* It has the focus, so that an Enter meant for the command doesn't press a button. */}
      <p className="article-pane-question" ref={takeFocus} tabIndex={-1}>
        {isReturn ? t.hasAside : isOwnWork ? t.hasWork : t.hasChanges}
      </p>
      <div>
        <button type="button" className="button primary" onClick={() => void openTerminal(request, 'replace')}>
          {isReturn ? t.backToChapter : t.replace}
        </button>{' '}
        <button type="button" className="button" onClick={() => void openTerminal(request, 'resume')}>
          {isReturn ? t.stay : t.goOn}
        </button>
      </div>
    </div>
  );
}

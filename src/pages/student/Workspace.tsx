import { lazy, Suspense, useState } from 'react';
import { useMessages } from '../messages';
import { useConfirmation } from '../shared/state/confirmation';
import { useSession } from '../shared/state/session';
import { PanelBoundary } from '../shared/ui/PanelBoundary';
import { useNarrow } from '../shared/ui/use-narrow';
import { BackupNotices } from './backup/BackupNotices';
import { Notices } from './bar/Notices';
import { TopBar } from './bar/TopBar';
import { Dock } from './dock/Dock';
import { useIsInSight } from './dock/layout';
import { TOPOLOGY } from './dock/tabs';
import type { ShortcutHandlers } from './palette/shortcuts';

const NarrowLayout = lazy(async () => ({ default: (await import('./dock/NarrowLayout')).NarrowLayout }));
const DangerBanner = lazy(async () => ({ default: (await import('./bar/DangerBanner')).DangerBanner }));
const ResetDialog = lazy(async () => ({ default: (await import('./bar/ResetDialog')).ResetDialog }));

/** The terminals and panels of the current world, below the top bar. */
export function Workspace(handlers: ShortcutHandlers) {
  const t = useMessages();
  const isNarrow = useNarrow();
  const isPictureHidden = !useIsInSight(TOPOLOGY) && !isNarrow;
  const isResetPending = useConfirmation(({ pending }) => pending === 'reset');
  const isSwitching = useSession(({ preparing, start }) => preparing && start !== null);
  // Coming from another page, the user has not been looking at the previous world, and must not take it for the new one.
  const [unseenView] = useState(() => useSession.getState().preparing && useSession.getState().view);
  const isCovered = useSession(({ view }) => view === unseenView && view.world !== '');
  return (
    <div className="app">
      <TopBar {...handlers} />
      <main className="work" aria-label={t.landmarks.work}>
        <PanelBoundary>
          <Suspense>{isNarrow ? <NarrowLayout /> : <Dock />}</Suspense>
        </PanelBoundary>
        {/* The panels still show the previous world. Screen readers hear this from the status line. */}
        {isSwitching && (
          <div className="work-loading" data-covers={isCovered} aria-hidden="true">
            <p>
              <span className="spinner" />
              {t.app.loading}
            </p>
          </div>
        )}
      </main>
      <footer>
        <Suspense>{isPictureHidden && <DangerBanner />}</Suspense>
        <BackupNotices />
        <Notices />
      </footer>
      <Suspense>{isResetPending && <ResetDialog />}</Suspense>
    </div>
  );
}

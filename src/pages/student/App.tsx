import { lazy, Suspense, useEffect, useState } from 'react';
import { useTab } from '../shared/state/saving';
import { useSession } from '../shared/state/session';
import { Trouble } from './bar/Trouble';
import { DropTarget } from './drop/DropTarget';
import { ImportedLabs } from './lab/ImportedLabs';
import { useReading } from './other-tab/reading';
import { usePage } from './pages';
import { installShortcuts, type ShortcutHandlers } from './palette/shortcuts';
import { useTabTitle } from './tab-title';
import { Workspace } from './Workspace';

const SitePage = lazy(() => import('./site/SitePage'));
const OtherTab = lazy(() => import('./other-tab/OtherTab'));
const Reader = lazy(() => import('./other-tab/Reader'));
const Palette = lazy(() => import('./palette/Palette'));
const Manual = lazy(() => import('../shared/manual/Manual'));
const ShortcutList = lazy(() => import('./palette/ShortcutList'));

export function App() {
  const isExamLocked = useSession(({ view }) => view.policy.phase === 'locked');
  const page = usePage().page ?? (isExamLocked ? 'sitting' : null);
  const tab = useTab();
  const reading = useReading();
  const panel = tab !== 'active' && reading !== 'page' && reading;
  const [dialog, setDialog] = useState<'palette' | 'keys' | null>(null);
  const [manualPage, setManualPage] = useState<string>();
  const [handlers] = useState<ShortcutHandlers>({
    openPalette: () => setDialog('palette'),
    openKeys: () => setDialog('keys'),
  });
  const close = () => setDialog(null);

  useEffect(() => (tab === 'active' ? installShortcuts(handlers) : undefined), [handlers, tab]);
  useTabTitle();

  return (
    <>
      {panel ? (
        <Suspense>
          <Reader panel={panel} openPalette={handlers.openPalette} />
        </Suspense>
      ) : page === null ? (
        <Workspace {...handlers} />
      ) : (
        <Suspense>
          <SitePage page={page} openPalette={handlers.openPalette} />
        </Suspense>
      )}
      <Suspense>
        {dialog === 'palette' && <Palette close={close} openKeys={handlers.openKeys} openManual={setManualPage} />}
        {manualPage && <Manual page={manualPage} close={() => setManualPage(undefined)} />}
        {dialog === 'keys' && <ShortcutList close={close} />}
      </Suspense>
      <Suspense>{tab !== 'active' && <OtherTab isReading={reading !== null} />}</Suspense>
      <ImportedLabs />
      {tab === 'active' && <DropTarget />}
      <Trouble />
    </>
  );
}

import { lazy, Suspense, useEffect, useState } from 'react';
import { usePolicy } from '../shared/state/policy';
import { useRunningExam } from '../shared/state/running-exam';
import { useTab } from '../shared/state/saving';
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
  const { phase, isSealed } = usePolicy();
  const tab = useTab();
  const wanted = usePage().page ?? (phase === 'locked' ? 'sitting' : null);
  const readable = useReading();

  // During a sitting, every way leads to the exam. The home page only lists the class's course.
  const isOpenInExam = wanted === 'home' || (wanted === null && isSealed && tab === 'active');
  const isClosed = useRunningExam() !== null && !isOpenInExam;
  const page = isClosed ? 'sitting' : wanted;
  const reading = isClosed ? null : readable;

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

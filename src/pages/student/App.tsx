import { lazy, Suspense, useEffect } from 'react';
import { usePolicy } from '../shared/state/policy';
import { useRunningExam } from '../shared/state/running-exam';
import { useTab } from '../shared/state/saving';
import { Trouble } from './bar/Trouble';
import { DropTarget } from './drop/DropTarget';
import { ImportedLabs } from './lab/ImportedLabs';
import { useReading } from './other-tab/reading';
import { usePage } from './pages';
import { closeDialog, openKeys, openPalette, useDialog } from './palette/dialog';
import { installShortcuts } from './palette/shortcuts';
import { useTabTitle } from './tab-title';
import { Workspace } from './Workspace';

const SitePage = lazy(() => import('./site/SitePage'));
const OtherTab = lazy(() => import('./other-tab/OtherTab'));
const Reader = lazy(() => import('./other-tab/Reader'));
const Palette = lazy(() => import('./palette/Palette'));
const ShortcutList = lazy(() => import('./palette/ShortcutList'));

/** The workspace or a page, and what lies over them. root.tsx shows the course's article. */
export function App() {
  const { phase, isSealed } = usePolicy();
  const tab = useTab();
  const wanted = usePage().page ?? (phase === 'locked' ? 'sitting' : null);
  const readable = useReading();

  // During a sitting, every way leads to the exam. The home page only lists the class's course, and the manual gives no answers.
  const isOpenInExam = wanted === 'home' || wanted === 'manual' || (wanted === null && isSealed && tab === 'active');
  const isClosed = useRunningExam() !== null && !isOpenInExam;
  const page = isClosed ? 'sitting' : wanted;
  const reading = isClosed ? null : readable;

  const panel = tab !== 'active' && reading !== 'page' && reading;
  const dialog = useDialog();

  useEffect(() => (tab === 'active' ? installShortcuts({ openPalette, openKeys }) : undefined), [tab]);
  useTabTitle();

  return (
    <>
      {panel ? (
        <Suspense>
          <Reader panel={panel} openPalette={openPalette} />
        </Suspense>
      ) : page === null ? (
        <Workspace openPalette={openPalette} openKeys={openKeys} />
      ) : (
        <Suspense>{page !== 'course' && <SitePage page={page} openPalette={openPalette} />}</Suspense>
      )}
      <Suspense>
        {dialog === 'palette' && <Palette close={closeDialog} openKeys={openKeys} />}
        {dialog === 'keys' && <ShortcutList close={closeDialog} />}
      </Suspense>
      <Suspense>{tab !== 'active' && <OtherTab isReading={reading !== null} />}</Suspense>
      <ImportedLabs />
      {tab === 'active' && <DropTarget />}
      <Trouble />
    </>
  );
}

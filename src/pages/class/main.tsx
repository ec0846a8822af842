import '../shared/downloads/page-setup';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { messagesLoaded } from '../messages';
import { beforeReload } from '../shared/downloads/banner';
import { isInstructorBrowser } from '../shared/state/instructor-browser';
import { applySettings } from '../shared/state/settings';
import { ClosedDuringExam } from '../shared/ui/ClosedDuringExam';
import { ClassPage } from './ClassPage';
import { askOnce } from './checkers';
import { adoptCachedGrades } from './gradebook/cached-grades';
import { flushRecords, loadRecords, useRecords } from './gradebook/records';
import { storedLabs } from './gradebook/tables';
import { labAt } from './lab-address';
import { SECRET } from './live/secret';
import { isReadingFiles } from './result-files';
import { openLab, reopenLab, showFailure, showStoredRows, useClass } from './state';
import { useView, viewInAddress } from './view';
import '../shared/styles/fonts.css';
import '../shared/styles/interface-font.generated.css';
import '../shared/styles/tokens.css';
import '../shared/styles/page.css';
import '../shared/styles/panels.css';
import './page.css';

applySettings();
askOnce('labs').then((course) => useClass.setState({ course }), showFailure);

const namesLab = () => location.hash.length > 1 && !viewInAddress();

function followAddress(): void {
  // Another class has another database.
  if (location.hash.startsWith('#secret=')) location.reload();
  else if (namesLab()) void openLab(() => labAt(location.href), location.hash);
}

/** Opens the lab of the address, or else the one that was graded last, preferably in this tab. */
async function restore(): Promise<void> {
  await loadRecords(showStoredRows);
  adoptCachedGrades();
  showStoredRows();
  const labs = storedLabs();
  const last = labs.find(({ lab }) => lab.id === history.state?.lab) ?? labs[0];
  // Results that were added before a lab was open would join the last lab's table.
  const needsLab = useClass.getState().submissions.length > 0;
  if (last && !needsLab && !namesLab() && useView.getState() === 'lab') void reopenLab(last.lab);
  followAddress();
  addEventListener('hashchange', followAddress);
  if (SECRET) (await import('./live/connection')).connect();
}

beforeReload(flushRecords, () => useRecords.getState().saving !== 'failed');
addEventListener('beforeunload', (event) => {
  const { saving, records } = useRecords.getState();
  // While replays keep the processor busy, reading and storing a class's files can take seconds.
  if (isReadingFiles() || (saving !== 'saved' && records.size > 0)) event.preventDefault();
});

void Promise.all([messagesLoaded, restore()]).then(() =>
  createRoot(document.getElementById('root') as HTMLElement).render(
    <StrictMode>
      <ClosedDuringExam isExempt={isInstructorBrowser()}>
        <ClassPage />
      </ClosedDuringExam>
    </StrictMode>,
  ),
);

import '../shared/downloads/page-setup';
import '../shared/styles/workspace.css';
import '../shared/styles/interface-font.generated.css';
import '../shared/ui/small-tabs.css';
import './studio-page.css';
import { createRoot } from 'react-dom/client';
import { messagesLoaded } from '../messages';
import { droppedFiles } from '../shared/files/dropped-files';
import { watchFileDrags } from '../shared/files/file-drags';
import { withoutManual } from '../shared/manual/address';
import { isInstructorBrowser } from '../shared/state/instructor-browser';
import { applySettings } from '../shared/state/settings';
import { waitForLatinFonts } from '../shared/terminals/pool';
import { ClosedDuringExam } from '../shared/ui/ClosedDuringExam';
import { checkOnEdit } from './checks';
import { keepUnsavedChanges, useDraft } from './drafts/draft';
import { importDraft, openFromUrl } from './drafts/sources';
import { followDraft } from './exercise/draft-session';
import { Studio } from './Studio';
import { loadManual } from './StudioManual';
import { launchSandbox } from './sandbox-client';

applySettings();

addEventListener('beforeunload', (event) => {
  if (useDraft.getState().saving !== 'saved') event.preventDefault();
});
addEventListener('pagehide', keepUnsavedChanges);
addEventListener('hashchange', ({ oldURL, newURL }) => {
  // Reading the manual leaves the draft as it is.
  if (withoutManual(new URL(oldURL).hash) !== withoutManual(new URL(newURL).hash)) void openFromUrl();
});
watchFileDrags((event) => {
  event.stopPropagation();
  if (event.type === 'drop') void importDraft(droppedFiles(event.dataTransfer));
});

async function start(): Promise<void> {
  await messagesLoaded;
  launchSandbox();
  checkOnEdit();
  followDraft();
  await Promise.all([openFromUrl(), waitForLatinFonts()]);
  createRoot(document.getElementById('root') as HTMLElement).render(
    <ClosedDuringExam isExempt={isInstructorBrowser()}>
      <Studio />
    </ClosedDuringExam>,
  );
  // The studio has no offline copy, so the manual is fetched while there is a network.
  void loadManual();
}

void start();

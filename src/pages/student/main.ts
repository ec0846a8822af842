import { messagesLoaded } from '../messages';
import { beforeReload } from '../shared/downloads/banner';
import { showError } from '../shared/state/actions';
import { afterPaint } from '../shared/state/after-paint';
import { engine } from '../shared/state/engine';
import { enterFirstWorld } from '../shared/state/entry';
import { afterFirstScreen } from '../shared/state/first-screen';
import { followModesOfOtherTabs } from '../shared/state/lab-modes';
import { followSaving, wouldLoseWork } from '../shared/state/saving';
import { connectSession, sessionActions, useSession } from '../shared/state/session';
import { keepStrayKeys } from '../shared/terminals/kept-keys';
import { screenText, syncTerminals, waitForLatinFonts } from '../shared/terminals/pool';
import { App } from './App';
import { followFirstAddress, watchAddress } from './address';
import { askForPersistence } from './backup/persistence';
import { startOnFirstMachine } from './dock/first-machine';
import { focusFrontTerminal } from './dock/terminals/focus';
import { keepActivitiesInHistory } from './history-entry';
import { keepOfflineCopy } from './offline/offline-copy';
import { pageOf, usePage } from './pages';
import { render } from './root';

declare global {
  interface Window {
    /** For tests and for instructors' scripts. */
    quorate?: { screen(machine: string, number?: number): string };
  }
}

function connect(): void {
  window.quorate = { screen: screenText };

  connectSession();
  followSaving();
  followModesOfOtherTabs();
  askForPersistence();
  keepOfflineCopy();

  engine().listen((notice) => {
    if (notice.kind === 'task.result')
      import('./tasks/record-results').then(({ recordResult }) => recordResult(notice.result), showError);
  });

  window.addEventListener('beforeunload', (event) => {
    if (wouldLoseWork()) event.preventDefault();
  });

  beforeReload(
    async () => {
      // Keys typed during the outage were never run, so they are no reason to ask before leaving.
      if (await engine().ask('save', null)) sessionActions.allowLeaving();
    },
    () => useSession.getState().view.saving.reason === null,
  );
}

/** Connects the page to the engine that has been launched, and shows it. */
export async function start(): Promise<void> {
  connect();
  await messagesLoaded;
  // First, so that the terminal of the activity that has ended doesn't take the kept keys.
  startOnFirstMachine();
  syncTerminals();
  // After a paint, because a new lab first brings its own terminal to the front.
  keepStrayKeys(() => afterPaint(focusFrontTerminal));
  enterFirstWorld(followFirstAddress).catch(showError);
  // Every listener is in place, so the engine's notices so far can be delivered.
  engine().begin();

  await waitForLatinFonts();
  // The reader of a linked chapter may have followed a link meanwhile.
  if (usePage.getState().page === 'course') usePage.setState({ page: pageOf(location.hash) });
  render({ App });

  keepActivitiesInHistory();
  watchAddress();
  await afterFirstScreen;
  (await import('./dock/later-panels')).showTimeWhenUseful();
}

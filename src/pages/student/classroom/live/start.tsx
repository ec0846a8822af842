import { createRoot } from 'react-dom/client';
import { navigate } from '../../pages';
import { useSitting } from '../sittings/state';
import { watchSittings } from '../sittings/watch';
import { ClassBar } from './ClassBar';
import { watchWork } from './capturing';
import { keepName } from './joining';
import { useLive } from './membership';
import { outbox } from './outbox';
import { prefetchPage } from './prefetch';
import { showRecordState } from './record';
import { startReporting } from './reporting';
import { watchStatus } from './status';

let isStarted = false;

/** Connects the page to the class that it has joined, or asks about an invitation to another. */
export function startClass(invitation: string | null): void {
  if (invitation !== null) {
    const { member } = useLive.getState();
    if (member?.invitation !== invitation.toUpperCase()) useLive.setState({ invitation: invitation.toUpperCase() });
    history.replaceState(null, '', '#home');
    navigate('#home');
  }
  if (isStarted) return;
  isStarted = true;
  keepName();
  watchStatus();
  watchWork();
  watchSittings();
  useSitting.subscribe(showRecordState);
  void outbox.load().then(startReporting);
  if (!isSecureContext) void prefetchPage();
  // A root of its own, so that the page of a learner without a class has none of this.
  createRoot(document.body.appendChild(document.createElement('div'))).render(<ClassBar />);
}

import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { engineStarted } from '../shared/state/engine';
import { afterFirstPrompt, afterPaint } from '../shared/state/first-prompt';
import { askForPersistence } from '../shared/state/persistence';
import { isSaved, useSession } from '../shared/state/session';
import { App } from './App';

const OFFLINE_AFTER_MS = 5_000;

// Ctrl+W is a key of the shell; and what was typed a moment ago may not be stored yet.
window.addEventListener('beforeunload', (event) => {
  const session = useSession.getState();
  if (session.actions > 0 && !isSaved(session)) event.preventDefault();
});

askForPersistence();

const root = document.getElementById('root');
if (root) {
  createRoot(root).render(
    <StrictMode>
      <App />
    </StrictMode>,
  );
}

function followAddress(): void {
  if (location.hash) void import('./address').then((address) => address.followAddress());
}
afterFirstPrompt(() => void engineStarted().then(followAddress, () => {}));
window.addEventListener('hashchange', followAddress);

// Gone already when the dock has adopted its terminal; a layout may show other panels first.
afterPaint(() => document.querySelector('.first-terminal')?.remove());

// The interface's font comes in many small files; nothing waits for it.
void import('../shared/styles/interface-font');

// Kept for the time without a network, once nobody waits for anything.
if (import.meta.env.PROD && 'serviceWorker' in navigator && location.protocol !== 'file:') {
  setTimeout(() => void import('./offline').then(({ keepPage }) => keepPage()).catch(() => {}), OFFLINE_AFTER_MS);
}

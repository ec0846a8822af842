import '../../shared/styles/workspace.css';
import '../../shared/styles/interface-font.generated.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { messagesLoaded } from '../../messages';
import { showError } from '../../shared/state/actions';
import { afterPaint } from '../../shared/state/after-paint';
import { engine } from '../../shared/state/engine';
import { enterFirstWorld } from '../../shared/state/entry';
import { connectSession } from '../../shared/state/session';
import { applySettings, type Theme, useSettings } from '../../shared/state/settings';
import { keepStrayKeys } from '../../shared/terminals/kept-keys';
import { focusVisibleTerminal, screenText, syncTerminals, waitForLatinFonts } from '../../shared/terminals/pool';
import { showTimeWhenUseful } from '../../student/dock/first-fault';
import { isInElement, options } from './address';
import { EmbeddedCluster } from './EmbeddedCluster';
import { acceptRequests } from './requests';
import { installShortcuts } from './shortcuts';
import { openStart } from './start';

/** Replaces the poster in `root` with the cluster. The engine must have been launched. */
export async function showCluster(root: HTMLElement): Promise<void> {
  window.quorate = { screen: screenText };
  useSettings.setState({ theme: (options.get('theme') ?? 'system') as Theme });
  applySettings();
  connectSession();
  await Promise.all([messagesLoaded, waitForLatinFonts()]);

  syncTerminals();
  keepStrayKeys(() => afterPaint(focusVisibleTerminal));
  const entry = enterFirstWorld(openStart).catch(showError);
  engine().begin();

  createRoot(root).render(
    <StrictMode>
      <EmbeddedCluster />
    </StrictMode>,
  );
  await entry;

  showTimeWhenUseful();
  installShortcuts();
  if (isInElement) acceptRequests();
  // The reader may have gone back to the surrounding page meanwhile.
  afterPaint(() => document.hasFocus() && focusVisibleTerminal());
}

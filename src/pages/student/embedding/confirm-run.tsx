import { createRoot } from 'react-dom/client';
import { getMessages } from '../../messages';
import { engineStarted } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { Dialog } from '../../shared/ui/Dialog';
import { embeddingMessages } from './messages';

/** Whether the run of an embedded cluster may replace saved work. A first visit has none, and isn't asked. */
export async function confirmRun(): Promise<boolean> {
  const { outcome } = await engineStarted();
  if (outcome === 'fresh' && useSession.getState().actions === 0) return true;

  const isConfirmed = await ask();
  // Otherwise a reload would ask again.
  if (!isConfirmed) history.replaceState(null, '', location.pathname + location.search);
  return isConfirmed;
}

/** The dialog has a root of its own, so that the first screen needs no code for it. */
async function ask(): Promise<boolean> {
  const t = getMessages(embeddingMessages);
  const container = document.body.appendChild(document.createElement('div'));
  const root = createRoot(container);

  const isConfirmed = await new Promise<boolean>((answer) =>
    root.render(
      <Dialog title={t.question} close={() => answer(false)}>
        <p>{t.replaces}</p>
        <div className="dialog-buttons">
          <button type="button" className="button" data-autofocus onClick={() => answer(false)}>
            {t.keep}
          </button>
          <button type="button" className="button primary" onClick={() => answer(true)}>
            {t.open}
          </button>
        </div>
      </Dialog>,
    ),
  );

  root.unmount();
  container.remove();
  return isConfirmed;
}

import { createRoot } from 'react-dom/client';
import { getMessages } from '../../messages';
import { engine, engineStarted } from '../../shared/state/engine';
import { latestView, useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { Dialog } from '../../shared/ui/Dialog';
import { embeddingMessages } from './messages';

/** Whether the run of an embedded cluster may replace the work in its lab. A first visit has none, and isn't asked. */
export async function confirmRun(run: string): Promise<boolean> {
  // On a first visit the language is the link's. Storing it keeps it after a reload.
  const { language, set } = useSettings.getState();
  set({ language });

  const { outcome } = await engineStarted();
  if (outcome === 'fresh' && useSession.getState().actions === 0) return true;

  // Outside labs, it opens as a cluster of its own.
  const labId = await engine().ask('run.lab', { run });
  if (!labId) return true;

  const title = latestView().labs.find(({ id }) => id === labId)?.title[language];
  const isConfirmed = await ask(title ?? labId);
  // Otherwise a reload would ask again.
  if (!isConfirmed) history.replaceState(null, '', location.pathname + location.search);
  return isConfirmed;
}

/** The dialog has a root of its own, so that the first screen needs no code for it. */
async function ask(lab: string): Promise<boolean> {
  const t = getMessages(embeddingMessages);
  const container = document.body.appendChild(document.createElement('div'));
  const root = createRoot(container);

  const isConfirmed = await new Promise<boolean>((answer) =>
    root.render(
      <Dialog title={t.question} close={() => answer(false)}>
        <p>{t.replacesLab(lab)}</p>
        <div className="dialog-buttons">
          <button type="button" className="button" data-autofocus onClick={() => answer(false)}>
            {t.decline}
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

import { useMessages } from '../../messages';
import type { Messages } from '../../messages/en';
import { isSaved, type Session, useSession } from '../../shared/state/session';
import { useOffline } from '../offline/offline-copy';

function savingText(session: Session, t: Messages['status']): string {
  const { saving, playback } = session.view;
  if (!isSaved(session)) return saving.reason === null ? t.unsaved : t.notSaved;
  if (playback?.isDebugging) return t.copy;
  if (!saving.editors) return t.saved;
  return saving.editors.includes(null) ? t.editorUnsaved : t.editorKept;
}

/** In the top bar: whether the simulation is busy or paused, and whether the work is saved. */
export function StatusLine() {
  const t = useMessages();
  const saving = useSession((session) => savingText(session, t.status));
  const isPaused = useSession(({ view }) => view.clock.speed === 0 && !view.playback);
  const isPreparing = useSession(({ preparing }) => preparing);
  const command = useSession(({ view }) => view.clock.waitingFor);
  const offline = useOffline(({ status }) => status?.state);
  const wait = isPreparing ? t.app.loading : command && t.status.waiting(command);

  return (
    <div className="status-line" data-offline={offline}>
      <span className="status-wait" role="status">
        {wait && <span className="spinner" aria-hidden="true" title={wait} />}
        <span className="spoken">{wait}</span>
        {isPaused && (
          <span className="is-warn" title="Alt+P">
            {t.clock.paused}
          </span>
        )}
      </span>
      <span className="status-item">{saving}</span>
    </div>
  );
}

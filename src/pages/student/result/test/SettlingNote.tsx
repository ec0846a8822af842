import { useMessages } from '../../../messages';
import { act } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { resultMessages } from '../messages';

/** Why a test whose trials have ended has no result yet. */
export function SettlingNote() {
  const t = useMessages(resultMessages).settling;
  const isSettling = useSession(({ exam }) => exam?.state === 'running' && exam.isSettling);
  const isPaused = useSession(({ view }) => view.playback === null && view.clock.speed === 0);
  if (!isSettling) return null;

  return (
    <p role="status">
      {isPaused ? t.paused : t.waiting}{' '}
      {isPaused && (
        <button type="button" className="quiet-button" onClick={act.togglePause}>
          {t.resume}
        </button>
      )}
    </p>
  );
}

import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { sessionActions, useSession } from '../../shared/state/session';
import { frameMessages } from './messages';
import { cancelBlocks, useHasBlocks, useWait } from './run-block';

/** One line below the panels, for the most urgent thing that there is to say. */
export function Notice() {
  const { app } = useMessages();
  const t = useMessages(frameMessages);
  const trouble = useSession((session) => session.trouble);
  const notice = useSession((session) => session.notice);
  const wait = useWait();
  const hasBlocks = useHasBlocks();
  const isPaused = useSession(({ view }) => view.clock.speed === 0);

  if (trouble)
    return (
      <Line
        text={t.internalError(trouble.message)}
        label={app.close}
        onClick={() => sessionActions.showTrouble(null)}
      />
    );
  if (notice) return <Line text={notice()} label={app.close} onClick={() => sessionActions.showNotice(null)} />;
  if (hasBlocks && isPaused) return <Line text={t.paused} label={t.resume} onClick={act.togglePause} />;
  if (!wait) return null;

  return (
    <Line text={t.waiting(wait.machine)} label={app.cancel} onClick={cancelBlocks}>
      {wait.skip && (
        <button type="button" className="bar-button" onClick={wait.skip}>
          {t.runNow}
        </button>
      )}
    </Line>
  );
}

interface LineProps {
  readonly text: string;
  readonly label: string;
  readonly onClick: () => void;
  readonly children?: ReactNode;
}

function Line({ text, label, onClick, children }: LineProps) {
  return (
    <div className="embed-notice">
      <span role="status">{text}</span>
      {children}
      <button type="button" className="bar-button" onClick={onClick}>
        {label}
      </button>
    </div>
  );
}

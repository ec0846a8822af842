import { useMessages } from '../../messages';
import { sessionActions, useSession } from '../../shared/state/session';
import { frameMessages } from './messages';
import { cancelBlocks, useAwaitedMachine } from './run-block';

/** One line below the panels, for the most urgent thing that there is to say. */
export function Notice() {
  const { app } = useMessages();
  const t = useMessages(frameMessages);
  const trouble = useSession((session) => session.trouble);
  const notice = useSession((session) => session.notice);
  const awaited = useAwaitedMachine();

  if (trouble)
    return (
      <Line
        text={t.internalError(trouble.message)}
        label={app.close}
        onClick={() => sessionActions.showTrouble(null)}
      />
    );
  if (notice) return <Line text={notice} label={app.close} onClick={() => sessionActions.showNotice(null)} />;
  return awaited && <Line text={t.waiting(awaited)} label={app.cancel} onClick={cancelBlocks} />;
}

function Line({ text, label, onClick }: { text: string; label: string; onClick: () => void }) {
  return (
    <div className="embed-notice">
      <span role="status">{text}</span>
      <button type="button" className="bar-button" onClick={onClick}>
        {label}
      </button>
    </div>
  );
}

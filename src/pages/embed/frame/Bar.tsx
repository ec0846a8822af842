import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { machineNames } from '../../student/dock/machine-order';
import { TabMark } from '../../student/dock/TabMark';
import { frameMessages } from './messages';
import { openInQuorate } from './open-in-quorate';
import { canUndo, startOver } from './start';

export function Bar({ hasTerminal }: { hasTerminal: boolean }) {
  const { undo } = useMessages();
  const t = useMessages(frameMessages);
  const isChanged = useSession(({ view }) => canUndo(view));

  return (
    <div className="embed-bar">
      {hasTerminal && <MachineTabs />}
      <div className="embed-actions">
        {isChanged && (
          <>
            <button type="button" className="bar-button" onClick={act.undo}>
              {t.undo}
            </button>
            <button type="button" className="bar-button" title={t.resetHint} onClick={startOver}>
              {undo.reset}
            </button>
          </>
        )}
        <button type="button" className="bar-button" title={t.openHint} onClick={openInQuorate}>
          {t.open}
        </button>
      </div>
    </div>
  );
}

function MachineTabs() {
  const t = useMessages();
  const active = useSession(({ activeMachine }) => activeMachine);
  const machines = useSession(({ view }) => view.machines);

  return (
    <nav className="embed-tabs" aria-label={t.landmarks.terminals}>
      {machineNames({ machines }).map((name) => (
        <button
          type="button"
          key={name}
          className="bar-button"
          aria-pressed={name === active}
          onClick={() => act.showTerminal(name)}
        >
          <TabMark machine={name} />
          {name}
        </button>
      ))}
    </nav>
  );
}

import type { ReactNode } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { MoreIcon } from '../../shared/ui/icons';
import { MenuButton } from '../../shared/ui/MenuButton';
import { StateMark } from '../../shared/ui/StateMark';
import { MachineTerminal } from '../../student/dock/MachineTerminal';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { play, restart, scriptFor, useSandbox } from '../sandbox-client';

/** The sandbox's terminals and their controls. */
export const Terminals = () => (
  <MachineTerminals>
    <Controls />
  </MachineTerminals>
);

/** A tab for each machine, below the given controls. */
export function MachineTerminals({ children }: { children?: ReactNode }) {
  const { state, landmarks } = useMessages();
  const { wayOut } = useMessages(studioMessages);
  const machines = useSession((session) => session.view.machines);
  const active = useSession((session) => session.activeMachine);
  const machine = Object.hasOwn(machines, active) ? active : Object.keys(machines)[0];
  return (
    <div className="pane terminals">
      {children}
      <nav className="small-tabs" aria-label={landmarks.terminals}>
        {Object.entries(machines).map(([name, each]) => (
          <button type="button" key={name} aria-pressed={name === machine} onClick={() => act.showTerminal(name)}>
            <StateMark state={each.state} label={state[each.state]} />
            {name}
          </button>
        ))}
      </nav>
      <div className="pane-fill">
        {machine && <MachineTerminal key={machine} machine={machine} visible wayOut={wayOut} />}
      </div>
    </div>
  );
}

function Controls() {
  const t = useMessages(studioMessages);
  const { undo } = useMessages();
  const translate = useTranslate();
  const { task, status, startError } = useSandbox();
  const warning = startError
    ? `${translate(startError.message)} ${translate(startError.cure)}`
    : status.outdated && t.startChanged;
  const script = useDraft(({ shown }) => scriptFor(shown.file));
  const busy = task !== null;
  const more = () => [
    { label: undo.action, run: act.undo, disabled: !useSession.getState().view.undo },
    { label: t.play(script), run: () => play(script), disabled: busy },
  ];
  return (
    <div className="pane-head">
      <button type="button" className="button" disabled={busy} onClick={restart}>
        {t.restart}
      </button>
      <MenuButton label={t.moreOfWorld} items={more}>
        <MoreIcon />
      </MenuButton>
      {busy && <span className="spinner" />}
      <span role="status" className={busy ? 'soft' : 'is-warn'}>
        {task ? t.tasks[task] : warning}
      </span>
    </div>
  );
}

import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { TerminalPanel } from '../../shared/terminals/TerminalPanel';
import { MoreIcon } from '../../shared/ui/icons';
import { MenuButton } from '../../shared/ui/MenuButton';
import { StateMark } from '../../shared/ui/StateMark';
import { useDraft } from '../drafts/draft';
import { bringIn, fromBench } from '../drafts/sources';
import { bringForward } from '../layout';
import { studioMessages } from '../messages';
import { play, propose, record, restart, scriptFor, stopRecording, useWorld } from '../world';

/** The world beside the editor. */
export function Terminals() {
  const { state, landmarks } = useMessages();
  const machines = useSession((session) => session.view.machines);
  const active = useSession((session) => session.activeMachine);
  const machine = active in machines ? active : Object.keys(machines)[0];
  return (
    <div className="pane terminals">
      <Controls />
      <nav className="small-tabs" aria-label={landmarks.terminals}>
        {Object.entries(machines).map(([name, each]) => (
          <button type="button" key={name} aria-pressed={name === machine} onClick={() => act.showTerminal(name)}>
            <StateMark state={each.state} label={state[each.state]} />
            {name}
          </button>
        ))}
      </nav>
      <div className="pane-fill">{machine && <TerminalPanel key={machine} machine={machine} visible />}</div>
    </div>
  );
}

function showProposals(): void {
  bringForward('proposals');
  void stopRecording().then(propose);
}

function Controls() {
  const words = useMessages(studioMessages);
  const { undo } = useMessages();
  const translate = useTranslate();
  const { task, recording, standing, obstacle } = useWorld();
  const warning = obstacle
    ? `${translate(obstacle.message)} ${translate(obstacle.cure)}`
    : standing.outdated && words.startChanged;
  const script = useDraft(({ shown }) => scriptFor(shown.file));
  const busy = task !== null;
  const held = busy || recording !== null;
  const more = () => [
    { label: undo.action, act: act.undo, disabled: !useSession.getState().view.undo },
    { label: words.play(script), act: () => play(script), disabled: held },
    { label: words.fromBench, act: () => bringIn(fromBench()), disabled: held },
  ];
  return (
    <div className="pane-head">
      <button
        type="button"
        className={`button record ${recording ? 'is-recording' : ''}`}
        disabled={busy}
        title={words.recordInto(recording ?? script)}
        onClick={() => (recording ? stopRecording() : record(script))}
      >
        {recording ? words.stop : words.record}
      </button>
      <button type="button" className="button" disabled={busy} onClick={showProposals}>
        {words.propose}
      </button>
      <button type="button" className="button" disabled={held} onClick={restart}>
        {words.restart}
      </button>
      <MenuButton label={words.moreOfWorld} items={more}>
        <MoreIcon />
      </MenuButton>
      {busy && <span className="spinner" />}
      <span role="status" className={held ? 'soft' : 'is-warn'}>
        {task ? words.tasks[task] : recording ? words.recording(recording) : warning}
      </span>
    </div>
  );
}

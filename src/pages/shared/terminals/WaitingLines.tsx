import { useStore } from 'zustand';
import { useMessages } from '../../messages';
import type { Typist } from './typist';

/** Shows the lines that wait for a terminal's prompt. `onDone` should give the focus back to that terminal. */
export function WaitingLines({ typist, onDone }: { typist: Typist; onDone: () => void }) {
  const { app, terminal } = useMessages();
  const { text, isEntered, isOtherPrompt } = useStore(typist.state);
  if (text === null) return null;

  const [first, ...others] = text.split('\n');
  const button = (label: string, action: () => void) => (
    <button
      type="button"
      className="button"
      onClick={() => {
        action();
        onDone();
      }}
    >
      {label}
    </button>
  );

  return (
    <div className="terminal-waiting" role="status">
      <b>{isEntered ? terminal.runsAtPrompt : terminal.waitsForPrompt}</b>
      <code title={text}>{first}</code>
      {others.length > 0 && <span>+{others.length}</span>}
      {isOtherPrompt && button(terminal.typeHere, () => typist.typeNow())}
      {button(app.cancel, () => typist.cancel('skipped'))}
    </div>
  );
}

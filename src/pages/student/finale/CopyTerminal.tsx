import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import { useEffect, useRef } from 'react';
import { entryOf } from '../../../kernel/records';
import { getMessages, useMessages } from '../../messages';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { TERMINAL_FONT, TERMINAL_THEME } from '../../shared/terminals/theme';
import { awaitWidths } from '../../shared/terminals/unicode-widths';
import { askPlayback } from './ask';
import { finaleMessages } from './messages';
import './finale.css';

/** The copy's terminals count downwards, so that their notices are never taken for those of the user's own. */
let lastId = 0;

/** Opens a shell in the copy, and returns the function that closes it. */
function connect(element: HTMLElement, machine: string): () => void {
  const id = --lastId;
  const { fontSize, screenReader } = useSettings.getState();
  const xterm = new Terminal({
    allowProposedApi: true,
    fontFamily: TERMINAL_FONT,
    fontSize,
    lineHeight: 1.15,
    screenReaderMode: screenReader,
    theme: TERMINAL_THEME,
    minimumContrastRatio: 4.5,
  });
  const fit = new FitAddon();
  xterm.loadAddon(fit);
  xterm.open(element);
  xterm.textarea?.setAttribute('aria-label', getMessages().terminal.title(machine));
  // Copying, pasting and leaving the terminal by keyboard are left to the browser and the page.
  xterm.attachCustomKeyEventHandler(
    ({ ctrlKey, key }) => !(ctrlKey && (key === 'v' || key === 'F6' || (key === 'c' && xterm.hasSelection()))),
  );
  xterm.onData((data) => void askPlayback('input', id, data));
  xterm.onResize(({ cols, rows }) => void askPlayback('resize', id, cols, rows));
  const open = () => void askPlayback('open', id, machine, xterm.cols, xterm.rows);
  const stopListening = engine().listen((notice) => {
    if (!('terminal' in notice) || notice.terminal !== id) return;
    if (notice.kind === 'terminal.closed') xterm.writeln(getMessages().terminal.ended);
    if (notice.kind === 'terminal.unread' && notice.data === '\r') open();
    if (notice.kind !== 'terminal.output') return;
    awaitWidths(xterm, notice.data);
    xterm.write(notice.data, () => void askPlayback('ack', id, notice.data.length));
  });
  const observer = new ResizeObserver(() => element.clientHeight > 0 && fit.fit());
  observer.observe(element);
  open();
  return () => {
    observer.disconnect();
    stopListening();
    void askPlayback('close', id);
    xterm.dispose();
  };
}

/** Stands in for a machine's terminal while a failed test's copy is debugged. The user's own shell is left as it is. */
export default function CopyTerminal({ machine, visible }: { machine: string; visible: boolean }) {
  const t = useMessages(finaleMessages);
  const { notRunning } = useMessages().terminal;
  const host = useRef<HTMLDivElement>(null);
  const isRunning = useSession(({ view }) => entryOf(view.machines, machine)?.power === 'running');
  useEffect(() => (isRunning && host.current ? connect(host.current, machine) : undefined), [machine, isRunning]);
  useEffect(() => {
    if (visible && isRunning) host.current?.querySelector('textarea')?.focus();
  }, [visible, isRunning]);
  return (
    <div className="copy-terminal" data-machine={machine}>
      <p>{t.copyOf(machine)}</p>
      <div className="terminal-host" ref={host} />
      {!isRunning && <div className="terminal-notice">{notRunning(machine)}</div>}
    </div>
  );
}

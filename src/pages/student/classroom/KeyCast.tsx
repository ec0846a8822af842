import type { IBuffer } from '@xterm/xterm';
import { useEffect, useState } from 'react';
import { useSession } from '../../shared/state/session';
import { useUsedNumber } from '../../shared/terminals/last-used';
import { terminalOf } from '../../shared/terminals/pool';
import { keyName, withoutSecrets } from './key-cast';

const KEY_SHOWN_MS = 2_000;
/** The terminal mode that readline enables while a line is typed. */
const BRACKETED_PASTE = 2004;

/** Shows the audience the current or last command line and the last special key. */
export function KeyCast() {
  const machine = useSession((session) => session.activeMachine);
  const number = useUsedNumber(machine);
  const [line, setLine] = useState('');
  const [key, setKey] = useState<{ name: string; times: number } | null>(null);

  useEffect(() => {
    const { xterm } = terminalOf(machine, number);
    const show = (rowsUp: number) => {
      const isPrompt = xterm.modes.bracketedPasteMode && xterm.buffer.active.type === 'normal';
      const typed = isPrompt ? lineAbove(xterm.buffer.active, rowsUp).replace(/^.*?[#$>]( |$)/, '') : '';
      if (typed !== '') setLine(withoutSecrets(typed));
    };
    const typing = xterm.onWriteParsed(() => show(0));
    // The last letters may come in one piece with Enter, so the line is read once more when readline leaves it.
    const leaving = xterm.parser.registerCsiHandler({ prefix: '?', final: 'l' }, (modes) => {
      if (modes.includes(BRACKETED_PASTE) && xterm.buffer.active.cursorX === 0) show(1);
      return false;
    });
    return () => {
      typing.dispose();
      leaving.dispose();
    };
  }, [machine, number]);

  useEffect(() => {
    const pressed = (event: KeyboardEvent) => {
      const name = keyName(event);
      if (name) setKey((last) => ({ name, times: last?.name === name ? last.times + 1 : 1 }));
    };
    addEventListener('keydown', pressed, { capture: true });
    return () => removeEventListener('keydown', pressed, { capture: true });
  }, []);

  useEffect(() => {
    if (!key) return;
    const timer = setTimeout(() => setKey(null), KEY_SHOWN_MS);
    return () => clearTimeout(timer);
  }, [key]);

  return (
    <div className="key-cast" aria-hidden="true">
      <div>
        <code>{line}</code>
      </div>
      {key && (
        <kbd>
          {key.name}
          {key.times > 1 && ` ×${key.times}`}
        </kbd>
      )}
    </div>
  );
}

/** The whole wrapped line that contains a row above the cursor. */
function lineAbove(buffer: IBuffer, rows: number): string {
  let row = buffer.baseY + buffer.cursorY - rows;
  while (row > 0 && buffer.getLine(row)?.isWrapped) row--;
  let text = '';
  do text += buffer.getLine(row)?.translateToString() ?? '';
  while (buffer.getLine(++row)?.isWrapped);
  return text.trimEnd();
}

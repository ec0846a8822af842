import { Terminal } from '@xterm/xterm';
import type { Scene } from '../../../engine/class/lecture';
import { bufferText } from '../../shared/terminals/pool';

/** A shell marks pasted text from its prompt on. */
const PROMPT = '\x1b[?2004h';
const ENTER_FULL_SCREEN = '\x1b[?1049h';
const LEAVE_FULL_SCREEN = '\x1b[?1049l';

/** The text that a command left on the screen. For an editor, its last screen. */
export async function sceneText({ output, columns, rows }: Scene): Promise<string> {
  const end = output.includes(ENTER_FULL_SCREEN) ? output.lastIndexOf(LEAVE_FULL_SCREEN) : output.lastIndexOf(PROMPT);
  const terminal = new Terminal({ cols: columns, rows });
  await new Promise<void>((written) => terminal.write(end < 0 ? output : output.slice(0, end), written));
  const text = bufferText(terminal.buffer.active);
  terminal.dispose();
  return text;
}

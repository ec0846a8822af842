import type { IBuffer, IMarker, Terminal } from '@xterm/xterm';

interface ScreenLine {
  text: string;
  /** Several, if it is wrapped. */
  readonly rows: number[];
}

function linesOf(buffer: IBuffer): ScreenLine[] {
  const lines: ScreenLine[] = [];
  for (let row = 0; row < buffer.length; row++) {
    const part = buffer.getLine(row);
    if (!part?.isWrapped || lines.length === 0) lines.push({ text: '', rows: [] });

    const line = lines.at(-1) as ScreenLine;
    line.text += part?.translateToString(!buffer.getLine(row + 1)?.isWrapped) ?? '';
    line.rows.push(row);
  }
  return lines;
}

/** The rows of the line that has `wanted`, among those that were `entered` at one prompt. */
function rowsOf(buffer: IBuffer, entered: string, wanted: string): number[] {
  const block = entered.split('\n').map((line) => line.trimEnd());
  const [first = ''] = block;
  const lines = linesOf(buffer);
  // `lab hint` quotes the line too, but indented and without a prompt.
  const lastWith = (typed: string) =>
    lines.findLastIndex(({ text }) => text.trimEnd().endsWith(typed) && /^\S.*[#$>] /.test(text));

  // In targetcli's own shell, the program and the path are not typed.
  const start = [first, first.replace(/^targetcli (\/\S* )?/, '')].map(lastWith).find((at) => at >= 0);
  if (start === undefined) return [];

  const offset = block.findIndex((line) => line.includes(wanted.split('\n', 1)[0] as string));
  const own = offset > 0 && lines.slice(start + 1).find(({ text }) => text.trimEnd().endsWith(block[offset] as string));
  return (own || (lines[start] as ScreenLine)).rows;
}

/** Highlights an entered line in a terminal. Disposing the markers removes it; there are none if it has scrolled away. */
export function markLine(xterm: Terminal, entered: string, wanted: string): IMarker[] {
  const buffer = xterm.buffer.active;
  if (buffer.type !== 'normal') return [];

  return rowsOf(buffer, entered, wanted).map((row) => {
    const marker = xterm.registerMarker(row - buffer.baseY - buffer.cursorY);
    xterm.registerDecoration({ marker, width: xterm.cols, backgroundColor: '#7a4b00', foregroundColor: '#ffffff' });
    return marker;
  });
}

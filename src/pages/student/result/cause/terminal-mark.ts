import type { IBuffer, IMarker, Terminal } from '@xterm/xterm';

/** The rows of the last line that ends with a text, which may be wrapped. */
function rowsOf(buffer: IBuffer, text: string): number[] {
  let rows: number[] = [];
  let line = '';
  for (let row = buffer.length - 1; row >= 0; row--) {
    const part = buffer.getLine(row);
    line = (part?.translateToString(rows.length === 0) ?? '') + line;
    rows.unshift(row);
    if (part?.isWrapped) continue;
    // `lab hint` quotes the line too, but indented and without a prompt.
    if (line.trimEnd().endsWith(text) && /^\S.*[#$>] /.test(line)) return rows;
    [line, rows] = ['', []];
  }
  return [];
}

/** Highlights an entered line in a terminal. Disposing the markers removes it; there are none if it has scrolled away. */
export function markLine(xterm: Terminal, entered: string): IMarker[] {
  const buffer = xterm.buffer.active;
  if (buffer.type !== 'normal') return [];

  const text = (entered.split('\n', 1)[0] as string).trimEnd();
  const whole = rowsOf(buffer, text);
  // In targetcli's own shell, the program and the path are not typed.
  const rows = whole.length > 0 ? whole : rowsOf(buffer, text.replace(/^targetcli (\/\S* )?/, ''));
  return rows.map((row) => {
    const marker = xterm.registerMarker(row - buffer.baseY - buffer.cursorY);
    xterm.registerDecoration({ marker, width: xterm.cols, backgroundColor: '#7a4b00', foregroundColor: '#ffffff' });
    return marker;
  });
}

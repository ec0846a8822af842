import type { ExCall } from './command';

/** Deletes whole lines. */
export function deleteLines({ session: { editor } }: ExCall, from: number, to: number): void {
  const { lines } = editor.buffer.document;
  const { surface } = editor;
  if (to < lines.length - 1) surface.replaceRange('', { line: from, ch: 0 }, { line: to + 1, ch: 0 });
  else {
    const start = from === 0 ? { line: 0, ch: 0 } : { line: from - 1, ch: (lines[from - 1] as string).length };
    surface.replaceRange('', start, { line: to, ch: (lines[to] as string).length });
  }
  toLine({ editor }, Math.min(from, editor.surface.lastLine()));
}

/** Puts lines behind a line; -1: above the first. */
export function insertLines({ session: { editor } }: ExCall, after: number, lines: readonly string[]): void {
  const { document } = editor.buffer;
  const { surface } = editor;
  if (lines.length === 0) return;
  if (document.isEmpty) surface.replaceRange(lines.join('\n'), { line: 0, ch: 0 });
  else if (after < 0) surface.replaceRange(`${lines.join('\n')}\n`, { line: 0, ch: 0 });
  else surface.replaceRange(`\n${lines.join('\n')}`, { line: after, ch: surface.getLine(after).length });
}

export function toLine({ editor }: { editor: ExCall['session']['editor'] }, line: number): void {
  const at = Math.max(0, Math.min(line, editor.surface.lastLine()));
  editor.surface.setCursor(at, Math.max(0, editor.surface.getLine(at).search(/\S/)));
}

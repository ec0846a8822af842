import type { Editor } from './editor';
import { rawKey, typedText } from './keys';

/** A key while text is put in. `next`: the key behind it, for Ctrl-V. */
export async function insertKey(editor: Editor, key: string, next: () => Promise<string | null>): Promise<void> {
  const { surface, engine, state } = editor;
  if (key === '<C-v>' || key === '<C-q>') {
    const literal = await next();
    if (literal) surface.replaceSelection(rawKey(literal));
    return;
  }
  if (key === '<C-c>') {
    engine.handleKey(surface as never, '<Esc>', 'user');
    return;
  }
  const isNamed = /^<.+>$/.test(key) || state.inputState.keyBuffer.length > 0;
  if (isNamed && engine.handleKey(surface as never, key, 'user')) return;
  const { line, ch } = surface.getCursor();
  switch (key) {
    case '<BS>':
    case '<C-h>':
      surface.field.signal('keydown', { key: 'Backspace' });
      surface.deleteBefore();
      return;
    case '<Del>':
      surface.field.signal('keydown', { key: 'Delete' });
      surface.deleteAfter();
      return;
    case '<Left>':
      return surface.setCursor(line, ch - 1);
    case '<Right>':
      return surface.setCursor(line, ch + 1);
    case '<Up>':
      return line > 0 ? surface.setCursor(line - 1, ch) : undefined;
    case '<Down>':
      return line < surface.lastLine() ? surface.setCursor(line + 1, ch) : undefined;
    case '<Home>':
      return surface.setCursor(line, 0);
    case '<End>':
      return surface.setCursor(line, surface.getLine(line).length);
    case '<PageUp>':
    case '<PageDown>': {
      const by = editor.viewport.height - 2;
      return surface.setCursor(Math.max(0, Math.min(surface.lastLine(), line + (key === '<PageUp>' ? -by : by))), ch);
    }
    case '<CR>':
    case '<C-m>':
    case '<C-j>':
      return surface.newLine();
  }
  const text = typedText(key);
  if (text !== null) type(editor, text);
}

function type({ surface, options }: Editor, text: string): void {
  const { line, ch } = surface.getCursor();
  if (text === '\t' && options.expandtab) {
    surface.replaceSelection(' '.repeat(options.tabstop - (ch % options.tabstop)));
    return;
  }
  // A selection of its own would count as a move, which ends what `.` repeats.
  surface.operation(() => {
    if (surface.state.overwrite && ch < surface.getLine(line).length) {
      surface.setSelection({ line, ch }, { line, ch: ch + 1 });
    }
    surface.replaceSelection(text);
  });
  const width = options.textwidth;
  const now = surface.getLine(line);
  if (width === 0 || now.length <= width || text === ' ') return;
  const space = now.slice(0, width + 1).lastIndexOf(' ');
  if (space > 0) surface.replaceRange('\n', { line, ch: space }, { line, ch: space + 1 });
}

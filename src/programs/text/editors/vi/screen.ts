import { characterWidth, visible } from '../../../../shell/readline/width';
import type { Place } from './document';

/** One row of the screen: its text with the escape sequences of colours, and where the characters of the line stand. */
interface Row {
  readonly text: string;
  /** Column of each character of the line that begins in this row. */
  readonly columns: ReadonlyMap<number, number>;
}

export interface Look {
  readonly width: number;
  readonly tabstop: number;
  readonly wrap: boolean;
  readonly list: boolean;
  /** Characters of the line to show in reverse, and those that the search has found. */
  isSelected(ch: number): boolean;
  isFound(ch: number): boolean;
}

const PLAIN = '\x1b[m';
const SELECTED = '\x1b[7m';
const FOUND = '\x1b[30;43m';
const SPECIAL = '\x1b[34m';

/** The rows that a line takes. */
export function rowsOf(line: string, look: Look, head: string): Row[] {
  const rows: { text: string; columns: Map<number, number> }[] = [];
  const width = Math.max(1, look.width - head.length);
  let row = { text: '', columns: new Map<number, number>() };
  let column = 0;
  let style = '';
  const put = (text: string, cells: number, wanted: string, ch: number) => {
    if (column + cells > width) {
      rows.push({ ...row, text: row.text + (style === '' ? '' : PLAIN) });
      row = { text: '', columns: new Map() };
      column = 0;
      style = '';
    }
    if (!row.columns.has(ch)) row.columns.set(ch, column + head.length);
    if (wanted !== style) row.text += (style === '' ? '' : PLAIN) + wanted;
    style = wanted;
    row.text += text;
    column += cells;
  };
  let ch = 0;
  let virtual = 0;
  for (const character of line) {
    const mark = look.isSelected(ch) ? SELECTED : look.isFound(ch) ? FOUND : '';
    if (character === '\t' && !look.list) {
      const cells = look.tabstop - (virtual % look.tabstop);
      for (let i = 0; i < cells; i++) put(' ', 1, mark, i === 0 ? ch : -1);
      virtual += cells;
    } else {
      const shown = visible(character);
      const cells = shown === character ? characterWidth(character) : shown.length;
      put(shown, cells, mark || (shown === character ? '' : SPECIAL), ch);
      virtual += cells;
    }
    ch += character.length;
  }
  if (look.list) put('$', 1, SPECIAL, ch);
  else if (look.isSelected(ch) && line === '') put(' ', 1, SELECTED, ch);
  // The cursor of insert mode stands behind the last character.
  if (!row.columns.has(ch)) row.columns.set(ch, Math.min(column, width - 1) + head.length);
  rows.push({ ...row, text: row.text + (style === '' ? '' : PLAIN) });
  return rows.map(({ text, columns }, at) => ({ text: (at === 0 ? head : ' '.repeat(head.length)) + text, columns }));
}

export interface View {
  readonly lines: readonly string[];
  readonly top: number;
  readonly height: number;
  readonly cursor: Place;
  /** What stands before a line: its number. */
  head(line: number): string;
  look(line: number): Look;
}

export interface Drawn {
  readonly rows: readonly string[];
  /** Row and column of the cursor from 0; null: its line isn't on the screen. */
  readonly cursor: { readonly row: number; readonly column: number } | null;
  /** Lines that are wholly shown. */
  readonly whole: number;
}

/** The screen as text, a row each, filled with what vim shows behind the end. */
export function draw(view: View): Drawn {
  const rows: string[] = [];
  let cursor: Drawn['cursor'] = null;
  let whole = 0;
  for (let line = view.top; line < view.lines.length && rows.length < view.height; line++) {
    const look = view.look(line);
    const all = rowsOf(view.lines[line] as string, look, view.head(line));
    const shown = look.wrap ? all : all.slice(0, 1);
    // A last line that doesn't fit isn't begun, unless it is the only one.
    if (rows.length + shown.length > view.height && rows.length > 0) {
      while (rows.length < view.height) rows.push('@');
      break;
    }
    if (line === view.cursor.line) {
      const row = shown.findIndex(({ columns }) => columns.has(view.cursor.ch));
      if (row >= 0) cursor = { row: rows.length + row, column: shown[row]?.columns.get(view.cursor.ch) ?? 0 };
    }
    rows.push(...shown.map(({ text }) => text).slice(0, view.height - rows.length));
    whole++;
  }
  while (rows.length < view.height) rows.push(`\x1b[1;34m~${PLAIN}`);
  return { rows, cursor, whole };
}

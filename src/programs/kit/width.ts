import { codePointWidth } from '../../shell/readline/width';

const PLAIN = /^[\x20-\x7e]*$/;
/** Colour and hyperlink escape sequences, which have no width. */
const ESCAPES = /\u001b\[[0-9;]*[A-Za-z]|\u001b\]8;[^\u0007]*\u0007/g;

/** The width of a text in terminal cells. Wide characters such as Hangul count as two, escape sequences as none. */
export function displayWidth(text: string): number {
  if (PLAIN.test(text)) return text.length;
  let cells = 0;
  for (const character of text.replace(ESCAPES, '')) cells += codePointWidth(character.codePointAt(0) ?? 0);
  return cells;
}

/** Replaces the tabs of a line with spaces, up to the next multiple of eight cells. */
export function expandTabs(line: string): string {
  return line.split('\t').reduce((before, after) => before + ' '.repeat(8 - (displayWidth(before) % 8)) + after);
}

/** Pads a text with spaces to `width` cells. A wider text is returned unchanged. */
export function fill(text: string, width: number, align: 'left' | 'right' = 'left'): string {
  const blanks = ' '.repeat(Math.max(0, width - displayWidth(text)));
  return align === 'right' ? blanks + text : text + blanks;
}

/** Truncates a text to at most `width` cells. */
export function cut(text: string, width: number): string {
  if (displayWidth(text) <= width) return text;
  let kept = '';
  let cells = 0;
  for (const character of text) {
    cells += codePointWidth(character.codePointAt(0) ?? 0);
    if (cells > width) break;
    kept += character;
  }
  return kept;
}

/** Truncates a text to at most `width` cells, ending it with `mark` if anything was removed. */
export function ellipsize(text: string, width: number, mark = '…'): string {
  if (displayWidth(text) <= width) return text;
  return cut(text, Math.max(0, width - displayWidth(mark))) + cut(mark, width);
}

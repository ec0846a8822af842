import { entryOf } from '../../../../../kernel/records';
import type { Place } from '../document';
import type { Editor } from '../editor';
import { cutPattern } from '../pattern';
import { findFrom } from '../search';

/** Why a command of the `:` line can't be carried out, as vim says it. */
export class ExError extends Error {
  override readonly name = 'ExError';
  /** `waits`: it takes more than a row, so that it has to be confirmed. */
  constructor(
    message: string,
    readonly waits = false,
  ) {
    super(message);
  }
}

/** Lines that a command is for, from 0 and with the last. */
export interface Range {
  readonly from: number;
  readonly to: number;
  /** How many addresses were given. */
  readonly given: number;
}

/** Reads one address. Null: none stands there. `line`: what `.` means. */
function readAddress(editor: Editor, text: string, line: number): { line: number; rest: string } | null {
  const { lines } = editor.buffer.document;
  let rest = text.replace(/^\s+/, '');
  let at: number | null = null;
  const number = /^\d+/.exec(rest)?.[0];
  const sign = rest.charAt(0);
  if (number !== undefined) [at, rest] = [Number(number) - 1, rest.slice(number.length)];
  else if (sign === '.') [at, rest] = [line, rest.slice(1)];
  else if (sign === '$') [at, rest] = [lines.length - 1, rest.slice(1)];
  else if (sign === "'") {
    at = markLine(editor, rest.charAt(1));
    rest = rest.slice(2);
  } else if (sign === '/' || sign === '?') {
    const cut = cutPattern(rest.slice(1), sign);
    if (cut.pattern !== '' && !editor.setPattern(cut.pattern)) throw new ExError(editor.message.text);
    if (!editor.pattern) throw new ExError('E35: No previous regular expression');
    const from: Place = { line, ch: sign === '/' ? Number.POSITIVE_INFINITY : -1 };
    const found = findFrom(lines, editor.pattern, from, sign === '/', editor.options.wrapscan);
    if (!found) throw new ExError(`E486: Pattern not found: ${editor.pattern.source}`);
    [at, rest] = [found.place.line, cut.rest ?? ''];
  }
  for (;;) {
    const offset = /^\s*([-+])\s*(\d*)/.exec(rest);
    if (!offset) break;
    at = (at ?? line) + (offset[1] === '-' ? -1 : 1) * Number(offset[2] || 1);
    rest = rest.slice(offset[0].length);
  }
  return at === null ? null : { line: at, rest };
}

function markLine(editor: Editor, name: string): number {
  const place = entryOf(editor.state.marks, name)?.find();
  if (!place) throw new ExError('E20: Mark not set');
  return place.line;
}

/** Reads the lines in front of a command. `given` 0: none, and the range is the cursor's line. */
export function readRange(editor: Editor, text: string): { range: Range; rest: string } {
  const { lines } = editor.buffer.document;
  const { line: here } = editor.surface.getCursor();
  let rest = text.replace(/^[\s:]+/, '');
  if (rest.startsWith('%')) return { range: { from: 0, to: lines.length - 1, given: 2 }, rest: rest.slice(1) };
  let [line, from, to, given] = [here, here, here, 0];
  for (;;) {
    const address = readAddress(editor, rest, line);
    if (address) {
      rest = address.rest;
      [from, to] = [to, address.line];
      given++;
    } else if (/^\s*[,;]/.test(rest)) [from, to, given] = [to, line, given + 1];
    if (given === 1) from = to;
    const separator = /^\s*[,;]/.exec(rest)?.[0];
    if (separator === undefined) break;
    if (separator.endsWith(';')) line = to;
    rest = rest.slice(separator.length);
    if (!/^\s*[\d.$'/?+-]/.test(rest)) {
      [from, to, given] = [to, line, given + 1];
      break;
    }
  }
  return { range: { from, to, given: Math.min(2, given) }, rest };
}

/** A target such as that of `:move`: a line, or -1 for the place above the first. */
export function readTarget(editor: Editor, text: string): number {
  const address = readAddress(editor, text, editor.surface.getCursor().line);
  if (!address) throw new ExError('E14: Invalid address');
  if (address.rest.trim() !== '') throw new ExError(`E488: Trailing characters: ${address.rest.trim()}`);
  if (address.line >= editor.buffer.document.lines.length) throw new ExError('E16: Invalid range');
  return address.line;
}

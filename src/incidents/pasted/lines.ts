/** The lines of pasted text, without what terminals, mail and web pages add to them. */

import { LINE_LENGTH_MAX } from '../limits';

export interface Line {
  readonly file: string;
  /** From 1. A line that was joined has the number of its first part. */
  readonly number: number;
  readonly indent: number;
  /** Trimmed. */
  readonly text: string;
}

/** Stands for a line that is too long. No reader knows it, so its number is listed. */
const OVERLONG = '…';
const RANGES_MAX = 40;

export function linesOf(file: string, text: string): Line[] {
  return text.split('\n').map((row, at) => {
    const plain = (row.length > LINE_LENGTH_MAX ? OVERLONG : row)
      .replace(/\x1b(?:\[[\d;?]*[A-Za-z]|\(B)/g, '')
      .replace(/[\0-\x08\v-\x1f\u200b\ufeff\ufffe\uffff]/g, '')
      .replaceAll('\u00a0', ' ')
      .replace(/^(?:> ?)+/, '');
    return { file, number: at + 1, indent: plain.length - plain.trimStart().length, text: plain.trim() };
  });
}

/** A mark that begins a remark, outside quotation marks. `#uname` is none. */
const REMARK = /^((?:[^"']|"[^"]*"|'[^']*')+?)\s(?:##|#[^!-~]|\/\/\s|<[-=<]|[-=]+> *[^ -~]|[←⇐◀☜※])/;

/** Runbooks and posts comment on a line at its end. */
export function withoutRemark(line: Line): Line {
  const [, text] = REMARK.exec(line.text) ?? [];
  return text === undefined ? line : { ...line, text: text.trimEnd() };
}

const widthOf = ({ indent, text }: Line) => indent + text.length;

/** Mail wraps between words, and before column 80. A terminal cuts every long line at the same column. */
function terminalWidth(lines: readonly Line[]): number | null {
  const widest = lines.reduce((most, line) => Math.max(most, widthOf(line)), 0);
  return widest === 80 || (widest > 80 && lines.filter((line) => widthOf(line) === widest).length > 2) ? widest : null;
}

/** pcs may break a long line after a hyphen, and indents the rest by four more columns. */
export const isCutAtHyphen = (line: Line, last: Line): boolean =>
  /\w-$/.test(last.text) && line.indent === last.indent + 4;

/** Joins each line that `continues` the one before it. `last` is the last part of that one. Drops blank lines. */
export function unwrap(lines: readonly Line[], continues: (line: Line, before: Line, last: Line) => boolean): Line[] {
  const joined: Line[] = [];
  const width = terminalWidth(lines);
  for (const [at, line] of lines.entries()) {
    const [before, last] = [joined.at(-1), lines[at - 1]];
    if (line.text === '') continue;
    const isCutInWord = last !== undefined && widthOf(last) === width && line.indent === 0 && !last.text.endsWith('\\');
    if (before && last?.text && continues(line, before, last))
      joined[joined.length - 1] = {
        ...before,
        text: before.text + (isCutInWord || isCutAtHyphen(line, last) ? '' : ' ') + line.text,
      };
    else joined.push(line);
  }
  return joined;
}

/** `status.txt:3-5, 9`. The lines are never quoted, since a password in one that wasn't understood can't be masked. */
export function placesOf(lines: readonly Line[]): string {
  const files = [...new Set(lines.map(({ file }) => file))];
  const rangesIn = (file: string) => {
    const numbers = new Set(lines.flatMap((line) => (line.file === file ? line.number : [])));
    const sorted = [...numbers].sort((a, b) => a - b);
    const ends = sorted.filter((number) => !numbers.has(number + 1));
    const ranges = sorted
      .filter((number) => !numbers.has(number - 1))
      .map((start, at) => (start === ends[at] ? `${start}` : `${start}-${ends[at]}`));
    return (
      ranges.slice(0, RANGES_MAX).join(', ') + (ranges.length > RANGES_MAX ? ` (+${ranges.length - RANGES_MAX})` : '')
    );
  };
  return files.map((file) => `${file}:${rangesIn(file)}`).join('; ');
}

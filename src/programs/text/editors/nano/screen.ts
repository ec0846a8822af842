import { characterWidth, visible } from '../../../../shell/readline/width';
import type { Place } from '../vi/document';

const REVERSE = '\x1b[7m';
const PLAIN = '\x1b[m';

/** Keys with what they do, as the two lowest rows show them. */
export type Help = readonly (readonly [string, string])[];

export const MAIN: Help = [
  ['^G', 'Help'],
  ['^X', 'Exit'],
  ['^O', 'Write Out'],
  ['^R', 'Read File'],
  ['^W', 'Where Is'],
  ['^\\', 'Replace'],
  ['^K', 'Cut'],
  ['^U', 'Paste'],
  ['^T', 'Execute'],
  ['^J', 'Justify'],
  ['^C', 'Location'],
  ['^_', 'Go To Line'],
];

/** A line as the terminal shows it, and the column of each of its characters. */
export function shownLine(line: string): { readonly cells: readonly string[]; readonly columns: readonly number[] } {
  const cells: string[] = [];
  const columns: number[] = [];
  for (const character of line) {
    for (let i = 0; i < character.length; i++) columns.push(cells.length);
    if (character === '\t') cells.push(...' '.repeat(8 - (cells.length % 8)));
    else if (characterWidth(character) === 2 && visible(character) === character) cells.push(character, '');
    else cells.push(...visible(character));
  }
  return { cells, columns: [...columns, cells.length] };
}

/** The part of a line that is shown: a longer one moves on by screens as the cursor does. */
function part(line: string, width: number, column: number): string {
  const { cells } = shownLine(line);
  const start = column < width - 1 ? 0 : Math.floor((column - 7) / (width - 8)) * (width - 8);
  const head = start > 0 ? `${REVERSE}<${PLAIN}` : '';
  const tail = cells.length > start + width ? `${REVERSE}>${PLAIN}` : '';
  return head + cells.slice(start + (head ? 1 : 0), start + width - (tail ? 1 : 0)).join('') + tail;
}

export const columnOnScreen = (column: number, width: number): number =>
  column < width - 1 ? column : column - Math.floor((column - 7) / (width - 8)) * (width - 8);

export interface Picture {
  readonly columns: number;
  readonly rows: number;
  readonly name: string;
  readonly isModified: boolean;
  readonly isView: boolean;
  readonly lines: readonly string[];
  readonly top: number;
  readonly cursor: Place;
  readonly message: string;
  /** A question, with what has been typed in answer. */
  readonly asked: string | null;
  readonly help: Help;
  /** Whether each line has its number before it. */
  readonly isNumbered: boolean;
}

function titleRow({ columns, name, isModified, isView }: Picture): string {
  const left = '  GNU nano 5.6.1';
  const right = `${isView ? 'View' : isModified ? 'Modified' : '        '} `;
  const available = columns - left.length - right.length;
  const shown = name === '' ? 'New Buffer' : name.length > available - 2 ? `...${name.slice(-(available - 5))}` : name;
  const start = Math.max(left.length + 1, Math.floor((columns - shown.length) / 2));
  return `${REVERSE}${`${left.padEnd(start)}${shown}`.padEnd(columns - right.length)}${right}${PLAIN}`;
}

function helpRows(help: Help, columns: number): string[] {
  const width = Math.max(12, Math.floor(columns / Math.ceil(help.length / 2)));
  const shown = help.slice(0, 2 * Math.floor(columns / width));
  return [0, 1].map((row) =>
    shown
      .filter((_, at) => at % 2 === row)
      .map(
        ([key, text]) =>
          `${REVERSE}${key}${PLAIN} ${text.slice(0, width - key.length - 1).padEnd(width - key.length - 1)}`,
      )
      .join(''),
  );
}

/** Everything that nano draws, and the place of the cursor at its end. */
export function paint(picture: Picture): string {
  const { columns, rows, lines, top, cursor, message, asked } = picture;
  const height = Math.max(1, rows - 4);
  const { columns: places } = shownLine(lines[cursor.line] ?? '');
  const column = places[cursor.ch] ?? 0;
  const digits = picture.isNumbered ? Math.max(2, String(lines.length).length) : -1;
  const width = columns - digits - 1;
  const text = Array.from({ length: height }, (_, at) => {
    const line = lines[top + at];
    if (line === undefined) return '';
    const number = digits > 0 ? `${REVERSE}${String(top + at + 1).padStart(digits)}${PLAIN} ` : '';
    return number + part(line, width, top + at === cursor.line ? column : 0);
  });
  const note = message === '' ? '' : `[ ${message} ]`;
  const status =
    asked === null
      ? ' '.repeat(Math.max(0, Math.floor((columns - note.length) / 2))) + (note && `${REVERSE}${note}${PLAIN}`)
      : `${REVERSE}${asked.slice(-columns).padEnd(columns)}${PLAIN}`;
  const all = [titleRow(picture), ...text, status, ...helpRows(picture.help, columns)];
  const place =
    asked === null
      ? [cursor.line - top + 2, columnOnScreen(column, width) + digits + 2]
      : [rows - 2, Math.min(columns, shownLine(asked).cells.length + 1)];
  return `\x1b[?25l\x1b[H${all.map((row) => `${row}\x1b[K`).join('\r\n')}\x1b[${place.join(';')}H\x1b[?25h`;
}

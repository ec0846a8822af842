/** Undoes what terminals, pagers and mail programs do to the rows of a log. */

import { LINE_LENGTH_MAX } from '../limits';
import { type LogFile, rowsOf } from './log-file';
import { readStamp, type Stamp } from './stamp';

export interface Entry {
  /** The number of its first row, from 1. */
  readonly line: number;
  readonly stamp: Stamp | null;
  /** What follows the stamp. It ends with an ellipsis if it was cut off. */
  text: string;
  /** A row may have been broken within a word or between two. This is the less likely reading; null if it was not broken. */
  alternative: string | null;
  /** Where in `text` each further row begins. */
  readonly breaks: number[];
}

interface Wrapping {
  /** A terminal breaks rows at a `column`, a mail program at a `word`, and a pager may `cut` them. */
  readonly kind: 'none' | 'column' | 'word' | 'cut';
  readonly width: number;
  widthOf(row: string): number;
}

const SAMPLE_ROWS = 2_000;
const TERMINAL_WIDTH_MIN = 79;
const MAIL_WIDTH_MAX = 80;
const PROSE = /^\s*[A-Z][a-z]*,? [a-z']+ [\w']+/;
const QUOTATION = /^ ?(?:> ?)+/;
/** Omissions, prompts, fences of Markdown, the journal's marks, a remark's arrow, and a sentence that introduces the next excerpt. */
const INTERJECTION =
  /^\s*(?:$|[[(<]?(?:\.{3}|…|snip)|[#$] |```|[-=]{4}|--$|-- [A-Z]|(?:=+>|-{2,}>|<[-=]+|\^+|[→←↑]) |\[?\w+@[\w.-]+[ :].*[#$] |[\w-]+:\S+ # |[A-Z][a-z]+ [\w ,'-]+:$)/;
/** A poster's arrow and remark at the end of a row. */
const MARGIN_NOTE = /\s(?:<{3}|<[-=]{2}|←).*/;
/** Markdown's backticks show where a line ends, however long it is. */
export const INLINE_CODE = /^\s*`[^`]+`\s*$/;
/** A date within a message may come to stand at the beginning of a row. */
const INNER_DATE = /^(?:\d{4}\b|[A-Z]+:|[^:[]*$)/;
/** Such a line is the agent's own, so the next date is not one that a daemon quotes. */
const BARE_LEVEL = /^(?:ERROR|WARNING|INFO|DEBUG): /;

const characters = (row: string) => row.length;
const columns = (row: string) =>
  row.split('\t').reduce((width, part, at) => (at === 0 ? 0 : width + 8 - (width % 8)) + part.length, 0);

/** Escaped brackets around the process id show that a row was converted to Markdown. */
const unescaped = (row: string) => (/\\\[\d+\\?\]/.test(row) ? row.replace(/\\([[\]<>()_*#|'"-])/g, '$1') : row);

/** A node that loses its power leaves zeros in its log, and a web page has spaces that don't break. */
export function* cleanRows(file: LogFile): Generator<string> {
  let isQuoted = false;
  for (const raw of rowsOf(file)) {
    const row = unescaped(raw.replace(/^\0+/, '').slice(0, LINE_LENGTH_MAX).replaceAll('\u00a0', ' '));
    const unquoted = row.replace(QUOTATION, '');
    // In a log that is not quoted, the sign is the end of a broken arrow.
    isQuoted ||= unquoted !== row && readStamp(unquoted) !== null;
    yield isQuoted ? unquoted : row;
  }
}

function wrappingOf(file: LogFile): Wrapping {
  const [stamped, broken]: [string[], string[]] = [[], []];
  let previous: string | null = null;
  let remarks = 0;
  for (const row of cleanRows(file)) {
    const isStamped = readStamp(row) !== null;
    if (previous !== null && !isStamped && !INTERJECTION.test(row)) broken.push(previous);
    if (previous !== null && !isStamped && !INTERJECTION.test(row) && PROSE.test(row)) remarks++;
    previous = isStamped ? row : null;
    if (isStamped && stamped.push(row) === SAMPLE_ROWS) break;
  }
  // A wrapped log has long rows that break anywhere, and not only before what reads like a remark.
  if (remarks === broken.length && stamped.some(({ length }) => length > MAIL_WIDTH_MAX)) broken.length = 0;
  for (const widthOf of [characters, columns]) {
    const width = Math.max(0, ...stamped.map(widthOf));
    const full = broken.filter((row) => widthOf(row) >= width - 1);
    // A few rows of a mail may be equally long by chance.
    const isLikely = width >= TERMINAL_WIDTH_MIN || new Set(full.map((row) => row.slice(-6))).size >= 4;
    if (isLikely && full.length > 0.8 * broken.length) return { kind: 'column', width, widthOf };
  }
  const width = Math.max(0, ...stamped.map(characters));
  const full = stamped.filter(({ length }) => length === width);
  const endings = new Set(full.map((row) => row.slice(-6).replace(/\d/g, '')));
  const isCut = endings.size >= 3 && full.length > stamped.length / 4;
  const isWrapped = broken.length > (width <= MAIL_WIDTH_MAX ? 0 : Math.max(1, stamped.length / 5));
  return {
    kind: isCut && broken.length < full.length / 2 ? 'cut' : isWrapped ? 'word' : 'none',
    width,
    widthOf: characters,
  };
}

function continues(previous: string, row: string, { kind, width, widthOf }: Wrapping): boolean {
  if (kind === 'none' || kind === 'cut' || INTERJECTION.test(row) || INLINE_CODE.test(previous)) return false;
  if (kind === 'column' && widthOf(previous) >= width - 1) return true;
  // An agent prints its exit reason on a row of its own, and a daemon repeats it in brackets.
  if (row.startsWith('ocf-exit-reason:') && !previous.includes('[')) return false;
  // Some mail programs fold single rows, and carry the space over to the next.
  if (previous.length >= 0.75 * MAIL_WIDTH_MAX && /^ \S/.test(row) && !PROSE.test(row)) return true;
  // A row is broken only where the next word would not have fitted. Quoting a mail again makes the rows uneven.
  return previous.length + (/^\s*\S*/.exec(row)?.[0].length ?? 0) >= (kind === 'word' ? 0.75 : 1) * width;
}

export function* entriesOf(file: LogFile): Generator<Entry> {
  const wrapping = wrappingOf(file);
  const { kind, width, widthOf } = wrapping;
  let open: Entry | null = null;
  let [line, previous] = [0, ''];
  for (const row of cleanRows(file)) {
    line++;
    const stamp = readStamp(row);
    const isOpen = open?.stamp && open.text.length < LINE_LENGTH_MAX && continues(previous, row, wrapping);
    if (open && isOpen && (!stamp || (INNER_DATE.test(stamp.rest) && !BARE_LEVEL.test(open.text)))) {
      const isInWord = kind === 'column' && widthOf(previous) >= width;
      const joined = (text: string, isTight: boolean) =>
        isTight ? text + row : `${text.trimEnd()} ${row.trimStart()}`;
      open.alternative = joined(open.alternative ?? open.text, !isInWord && widthOf(previous) >= width);
      open.breaks.push((isInWord ? open.text : open.text.trimEnd()).length);
      open.text = joined(open.text, isInWord);
    } else {
      if (open) yield open;
      const isCut = kind === 'cut' && row.length === width;
      const text = stamp && INLINE_CODE.test(row) ? stamp.rest.replace(/`\s*$/, '') : (stamp?.rest ?? row);
      open = { line, stamp, text: text.replace(MARGIN_NOTE, '') + (isCut ? '…' : ''), alternative: null, breaks: [] };
    }
    previous = row;
  }
  if (open) yield open;
}

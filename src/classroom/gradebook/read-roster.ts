import Papa from 'papaparse';
import { LabError } from '../../lab/format/problem';
import { isZip, zipEntries } from '../../lab/format/zip';
import { AmbiguousEncodingError, decodeText } from '../../text/decode';
import { XmlError } from '../../xml/parse';
import { GradebookError } from './messages';
import type { RosterEntry } from './students';
import { sheetsOf } from './xlsx';

const BYTES_MAX = 5_000_000;
const STUDENTS_MAX = 2_000;
/** A title may stand above the header. */
const TITLE_ROWS_MAX = 30;
/** The tab comes first, so that "Doe, Jane" stays whole in a list of one column. */
const SEPARATORS = ['\t', ';', ',', '|', ':'];

const HEADINGS = {
  name: /^((full|student|students|participant|learner|attendee|employee|display)?names?|(학생|수강생|교육생|참가자|한글)?(이름|성명|성함)|(학생|수강생|교육생|참가자)명)$/,
  person: /^((student|participant|learner|attendee)s?|학생|수강생|교육생|참가자)$/,
  given: /^(first(name)?|givenname|forename)$/,
  family: /^(last(name)?|familyname|surname|성)$/,
  id: /^((student|employee|user|sisuser)?id(number)?|(student|employee)(no|number)|학번|사번|아이디|id번호)$/,
  email: /^(e?mail(address)?|이?메일(주소)?)$/,
};
/** Rows that spreadsheets and LMS exports add. A name or a company may begin with the same word. */
const NO_STUDENT =
  /^(#|((grand |sub)?total|sum|points possible|합계|총계|총원)( (students|participants|count))?\P{L}*(students|명)?$|[^\p{L}\p{N}]*$)/iu;

/** What a spreadsheet shows where a formula has failed, as in a lookup of the ID. */
const FORMULA_ERROR = /^#(N\/A|NV|(NAME|REF|VALUE|NUM|NULL|DIV\/0|SPILL|CALC|ERROR)[?!])$/i;

type Row = readonly string[];
type Columns = Partial<Record<'name' | 'family' | 'id' | 'email', number>>;

interface Table {
  readonly rows: readonly Row[];
  readonly hasOpenQuote?: boolean;
}

/** Where in a table the students are. */
interface Layout {
  readonly table: Table;
  readonly header?: Row;
  readonly body: readonly Row[];
  readonly columns: Columns;
}

export interface Roster {
  readonly students: RosterEntry[];
  /** The rows that gave no student, or repeat one. The instructor must be told, since any rule for that can be wrong. */
  readonly skipped: string[];
}

/** The students in a CSV file, a list of names or an .xlsx. Throws GradebookError. */
export function readRoster(bytes: Uint8Array): Roster {
  const tables = tablesIn(bytes).map((table) => ({
    ...table,
    rows: table.rows.map((row) => row.map(clean)).filter((row) => row.some(Boolean)),
  }));
  const [headed] = tables.flatMap(belowHeaders).sort((a, b) => b.width - a.width);
  const { table, body, columns, header } = headed ?? withoutHeader(tables);
  if (table.hasOpenQuote) throw new GradebookError('quotes');

  const students = new Map<string | number, RosterEntry>();
  const read = new Set<Row>();
  for (const [at, row] of body.entries()) {
    const student = studentIn(row, columns);
    // Equal names alone may be two people.
    const key = student?.id || student?.email ? JSON.stringify(student) : at;
    if (!student || students.has(key)) continue;
    students.set(key, student);
    read.add(row);
  }
  if (students.size === 0) throw new GradebookError('empty');
  if (students.size > STUDENTS_MAX) throw new GradebookError('long');

  // A text's other tables are the same lines, divided differently.
  const skipped = (isZip(bytes) ? tables : [table])
    .flatMap(({ rows }) => rows)
    .filter((row) => !read.has(row) && rowText(row) !== rowText(header ?? []));
  return { students: [...students.values()], skipped: skipped.map(rowText) };
}

const rowText = (row: Row) => row.filter(Boolean).join(', ');

function studentIn(row: Row, columns: Columns): RosterEntry | null {
  const cells = row.map((cell) => (FORMULA_ERROR.test(cell) ? '' : cell));
  const [given = '', family = '', id = '', email = ''] = [columns.name, columns.family, columns.id, columns.email].map(
    (at) => cells[at ?? -1],
  );
  const name = /^\p{Script=Hangul}+$/u.test(family + given) ? family + given : `${given} ${family}`.trim();
  const [first = ''] = cells;
  // An ID such as "#A17" is no comment.
  const isRemark = columns.id !== 0 && /\p{L}/u.test(first) && NO_STUDENT.test(first);
  const isTotal = columns.id === 0 && /^\p{L}/u.test(first) && NO_STUDENT.test(first);
  return NO_STUDENT.test(name) || isRemark || isTotal ? null : { name, id, email };
}

/** Each sheet of a workbook, or a text as each separator would divide it. */
function tablesIn(bytes: Uint8Array): Table[] {
  try {
    const entries = isZip(bytes) ? zipEntries(bytes, 'roster') : null;
    if ((entries?.reduce((sum, { size }) => sum + size, 0) ?? bytes.length) > BYTES_MAX)
      throw new GradebookError('unreadable');
    if (entries) return sheetsOf(entries).map((rows) => ({ rows }));
    // Western Excel saves Windows-1252.
    const text = decodeText(bytes, 'windows-1252').replace(/^"?sep=."?\n/i, '');
    if (/^\s*(%PDF|[{<[])/.test(text)) throw new GradebookError('unreadable');
    if (/[\x00-\x08]/.test(text)) throw new GradebookError('controlCharacter');
    // Papa Parse's own detection gives up at a title or a total, which has fewer cells, and divides "Doe, Jane".
    return SEPARATORS.map((delimiter) => {
      const tight = text.replace(new RegExp(`(^|[${delimiter}]) +"`, 'gm'), '$1"');
      const { data, errors } = Papa.parse<string[]>(tight, { delimiter });
      return { rows: data, hasOpenQuote: errors.some(({ code }) => code === 'MissingQuotes') };
    });
  } catch (error) {
    if (error instanceof AmbiguousEncodingError) throw new GradebookError('encoding');
    if (error instanceof LabError) throw new GradebookError('damagedRoster');
    throw error instanceof XmlError ? new GradebookError('unreadable') : error;
  }
}

/** Spreadsheets keep leading zeros by writing `'007` or `="007"`, and scripts write 7 as `7.0`. */
const clean = (cell: string) =>
  cell
    .normalize('NFC')
    .replace(/[\u200b\ufeff\x1a]/g, '')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^'(?=\d)|^="(.*)"$/, '$1')
    .replace(/^(\d+)\.0$/, '$1');

/** The table below each row that could be its header. */
function belowHeaders(table: Table): (Layout & { width: number })[] {
  return table.rows.slice(0, TITLE_ROWS_MAX).flatMap((header, at) => {
    const words = header.map((cell) => cell.toLowerCase().replace(/\(.*?\)|[\s_.*#'’-]|:$/g, ''));
    const find = (heading: RegExp) => [...words.keys()].find((column) => heading.test(words[column] ?? ''));
    const [whole, given] = [find(HEADINGS.name) ?? find(HEADINGS.person), find(HEADINGS.given)];
    const name = whole ?? given;
    if (name === undefined) return [];
    // Beside "Surname" alone, "Name" is the given name.
    const family = whole === undefined || given === undefined ? find(HEADINGS.family) : undefined;
    const columns: Columns = { name, family, id: find(HEADINGS.id), email: find(HEADINGS.email) };
    const body = table.rows.slice(at + 1).filter((row) => row[name] !== header[name]);
    return { table, header, body, columns, width: header.filter(Boolean).length };
  });
}

/** Exactly one column must consist of names. */
function withoutHeader(tables: readonly Table[]): Layout {
  if (tables.length === 0) throw new GradebookError('unreadable');
  if (tables.every(({ rows }) => rows.length === 0)) throw new GradebookError('empty');
  for (const table of tables) {
    const { rows } = table;
    const matching = (pattern: RegExp) =>
      [...(rows[0]?.keys() ?? [])].filter((at) => rows.every((row) => pattern.test(row[at] ?? '')));
    const [name, other] = matching(/^\p{L}([\p{L}\p{M}\d .'’()-]|, (?=\p{L}))*$/u);
    if (name !== undefined && other === undefined)
      return { table, body: rows, columns: { name, id: matching(/^\d{4,}$/)[0], email: matching(/^\S+@\S+$/)[0] } };
  }
  throw new GradebookError('header');
}

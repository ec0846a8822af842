import Papa from 'papaparse';
import type { Goal } from '../../engine/ports';
import type { Topic } from '../../lab/grading/score';
import type { Language } from '../../text/translated';
import { rosterMessages } from './messages';
import { modeText, namesTools, notesOf, type Row, standingNames, toolsText } from './roster';

/** Only results that count have points, so a column can be summed or looked up by name. */
export function csvOf(
  goals: readonly Pick<Goal, 'id'>[],
  roster: readonly Row[],
  language: Language,
  topics: readonly Topic[] = [],
  hasModes = false,
  /** Added to every row's notes. */
  remark = '',
): string {
  const words = rosterMessages[language];
  const { name, standing, points, of, exam, minutes, date, source, notes, release, recorded, examPoints } =
    words.columns;
  const hasTools = namesTools(roster);
  const head = [
    name,
    standing,
    points,
    of,
    ...goals.map(({ id }) => id),
    exam,
    minutes,
    date,
    source,
    notes,
    release,
    recorded,
    examPoints,
    ...topics.map(({ title }) => title[language]),
    ...(hasModes ? [words.columns.mode] : []),
    ...(hasTools ? [words.columns.tools] : []),
  ];
  const lines = roster.map((row) => {
    const { verified, label, source, sitting } = row.submission;
    const claimed = Object.entries(row.submission.recorded?.verdicts ?? {});
    const counted = row.superseded ? undefined : verified;
    const earned = new Map(Object.entries(counted?.points ?? {}));
    return [
      row.name,
      row.superseded ? words.supersededStanding : standingNames(language, sitting !== undefined)[row.standing],
      row.grade?.points,
      row.grade?.of,
      ...goals.map(({ id }) => earned.get(id)),
      verified?.exam ? words.exam(verified.exam.passed) : '',
      verified && Math.round(verified.elapsed / 60_000),
      label && new Date(label.date),
      source,
      `${notesOf(row, language)} ${remark}`.trim(),
      label?.release && `Quorate ${label.release}`,
      claimed.map(([goal, verdict]) => `${goal}: ${words.verdicts[verdict]}`).join('; '),
      counted?.examPoints,
      ...topics.map((topic) => counted?.topics?.find(({ id }) => id === topic.id)?.points),
      ...(hasModes ? [modeText(row, language)] : []),
      ...(hasTools ? [toolsText(row)] : []),
    ];
  });
  return csvText([head, ...lines]);
}

/** A student's ID is written as it is, since other programs look it up. */
type Cell = string | number | Date | undefined | { readonly id: string | undefined };

/** A quoted time would be text to some spreadsheets. */
const TIME = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/;

/** Starts with a byte order mark, so that Excel reads UTF-8. */
export function csvText(rows: readonly (readonly Cell[])[]): string {
  const table = rows.map((cells) => cells.map(cellOf));
  const isText = (value: unknown) => typeof value === 'string' && !TIME.test(value);
  return `\ufeff${Papa.unparse(table, { quotes: isText, escapeFormulae: FORMULA })}\r\n`;
}

/** Local time, as the page shows it, in the form that spreadsheets read as a date. */
function timeText(date: Date): string {
  if (Number.isNaN(date.getTime())) return '';
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace('T', ' ');
}

const FORMULA = /^\s*[=+\-@＝＋－＠]|^[\t\r]/;
/** What a spreadsheet would change as a number or a date. */
const NUMERIC = /^(?![1-9]\d{0,10}$)\d[\d\s.,:/eE+-]*$/;

/** Papa Parse puts the apostrophe before a formula, but not before what only looks like a number. */
function cellOf(value: Cell): string | number | undefined {
  if (value instanceof Date) return timeText(value) || undefined;
  if (typeof value === 'object') return value.id || undefined;
  if (typeof value !== 'string') return value;
  return NUMERIC.test(value) ? `'${value}` : value || undefined;
}

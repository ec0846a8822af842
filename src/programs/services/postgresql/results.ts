import { entryOf } from '../../../kernel/records';
import type { Result } from '../../../servers/sql/table';
import { displayWidth, fill } from '../../kit/width';

export interface Format {
  isAligned: boolean;
  isExpanded: boolean;
  isBare: boolean;
  isCsv: boolean;
  separator: string;
}

/** `footer`: in place of the number of rows. */
export type Report = Pick<Result, 'columns' | 'rows'> & { title?: string; footer?: readonly string[] };

const widest = (texts: readonly (string | null | undefined)[]) =>
  texts.flatMap((text) => (text ?? '').split('\n')).reduce((width, line) => Math.max(width, displayWidth(line)), 0);
const centred = (text: string, width: number) => ' '.repeat(Math.max(0, (width - displayWidth(text)) >> 1)) + text;

/** Unlike the kit's tables: headings in the middle, and a `+` behind each line of a cell that goes on. */
function aligned({ columns, rows, title }: Report, isBare: boolean): string[] {
  const laid = columns.map((column, at) => ({
    ...column,
    width: widest([column.name, ...rows.map((row) => row[at])]),
  }));
  const body = rows.flatMap((row) => {
    const cells = row.map((cell) => (cell ?? '').split('\n'));
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
      laid
        .map(({ width, isNumeric }, at) => {
          const [text = '', more] = cells[at]?.slice(line, line + 2) ?? [];
          const filled = fill(text, width, isNumeric ? 'right' : 'left');
          if (more !== undefined) return ` ${filled}+`;
          return at < laid.length - 1 ? ` ${filled} ` : ` ${isNumeric && line === 0 ? filled : text}`;
        })
        .join('|'),
    );
  });
  const rule = laid.map(({ width }) => '-'.repeat(width + 2)).join('+');
  const headings = laid.map(({ name, width }) => ` ${fill(centred(name, width), width)} `).join('|');
  return isBare ? body : [...(title ? [centred(title, rule.length)] : []), headings, rule, ...body];
}

function expanded({ columns, rows }: Report): string[] {
  const left = widest(columns.map(({ name }) => name));
  const rule = `${'-'.repeat(left + 1)}+${'-'.repeat(widest(rows.flat()) + 1)}`;
  return rows.flatMap((row, number) => {
    const label = `-[ RECORD ${number + 1} ]`;
    return [
      label + rule.slice(label.length),
      ...columns.map(({ name }, at) => `${fill(name, left)} | ${row[at] ?? ''}`),
    ];
  });
}

function linesOf(report: Report, { isAligned, isExpanded, isBare, isCsv, separator }: Format): string[] {
  const { columns, rows, title } = report;
  const footer = isBare ? [] : (report.footer ?? [`(${rows.length} row${rows.length === 1 ? '' : 's'})`]);
  const all = isBare ? rows : [columns.map(({ name }) => name), ...rows];
  if (isCsv)
    return all.map((row) =>
      row.map((cell) => (/[",\n]/.test(cell ?? '') ? `"${cell?.replaceAll('"', '""')}"` : cell)).join(),
    );
  if (!isAligned && isExpanded)
    return rows.flatMap((row) => ['', ...columns.map(({ name }, at) => name + separator + (row[at] ?? ''))]).slice(1);
  if (!isAligned) return [...(title && !isBare ? [title] : []), ...all.map((row) => row.join(separator)), ...footer];
  if (isExpanded && !report.footer) return [...(rows.length > 0 ? expanded(report) : footer), ''];
  return [...aligned(report, isBare), ...footer, ''];
}

export const printed = (report: Report, format: Format) =>
  linesOf(report, format)
    .map((line) => `${line}\n`)
    .join('');

/** The command tag that psql prints. Empty for a statement that only reads. */
export function tagOf({ verb, affected }: Result): string {
  if (/^(SELECT|SHOW|)$/.test(verb)) return '';
  return /^(INSERT|UPDATE|DELETE|COPY)$/.test(verb)
    ? `${verb}${verb === 'INSERT' ? ' 0' : ''} ${affected}\n`
    : `${verb}\n`;
}

const ESCAPES: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\\': '\\\\' };

/** Rows in COPY's text format. */
export function copied({ rows }: Result): string {
  return rows
    .map(
      (row) =>
        `${row.map((cell) => cell?.replace(/[\t\n\r\\]/g, (letter) => entryOf(ESCAPES, letter) ?? letter) ?? '\\N').join('\t')}\n`,
    )
    .join('');
}

import { entryOf } from '../../../kernel/records';
import { byteLength } from '../../../machine/bytes';
import type { Result } from '../../../servers/sql/table';
import { tableLines } from '../../kit/table';
import { mysql } from '../../kit/table-styles';
import { displayWidth, fill } from '../../kit/width';

const ESCAPES: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\\': '\\\\', '\0': '\\0' };

export function boxed({ columns, rows }: Result, headings = true): string {
  const cells = rows.map((row) => row.map((cell) => cell ?? 'NULL'));
  // Headings are left-aligned even above numbers. A column's width counts bytes, and fits NULL if the column is
  // nullable.
  const laid = columns.map(({ name, isNumeric, isNullable }, at) => {
    const minWidth = cells.reduce((width, row) => Math.max(width, byteLength(row[at] ?? '')), isNullable ? 4 : 0);
    return { heading: fill(name, minWidth), minWidth, align: isNumeric ? ('right' as const) : ('left' as const) };
  });
  return `${tableLines(mysql, laid, cells, { headings }).join('\n')}\n`;
}

export function tabbed({ columns, rows }: Result, headings: boolean, isRaw: boolean): string {
  const cell = (text: string | null) =>
    (isRaw ? text : text?.replace(/[\t\n\\\0]/g, (letter) => entryOf(ESCAPES, letter) ?? letter)) ?? 'NULL';
  return [...(headings ? [columns.map(({ name }) => name)] : []), ...rows]
    .map((row) => `${row.map(cell).join('\t')}\n`)
    .join('');
}

export function vertical({ columns, rows }: Result, headings: boolean): string {
  const width = Math.max(...columns.map(({ name }) => displayWidth(name)));
  const stars = '*'.repeat(27);
  const fields = (row: Result['rows'][number]) =>
    columns.map(({ name }, at) => `${headings ? `${fill(name, width, 'right')}: ` : ''}${row[at] ?? 'NULL'}\n`);
  return rows.map((row, at) => `${stars} ${at + 1}. row ${stars}\n${fields(row).join('')}`).join('');
}

export function summary({ columns, rows, affected, matched = 0, verb }: Result, seconds: string): string {
  const count = (number: number) => `${number} row${number === 1 ? '' : 's'}`;
  if (columns.length > 0)
    return `${rows.length === 0 ? 'Empty set' : `${count(rows.length)} in set`} (${seconds} sec)\n`;
  const line = `Query OK, ${count(affected)} affected (${seconds} sec)\n`;
  if (verb === 'UPDATE') return `${line}Rows matched: ${matched}  Changed: ${affected}  Warnings: 0\n`;
  return verb === 'INSERT' && matched > 1
    ? `${line}Records: ${matched}  Duplicates: ${Math.abs(affected - matched)}  Warnings: 0\n`
    : line;
}

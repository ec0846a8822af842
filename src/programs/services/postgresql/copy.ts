/** COPY and \copy. Their rows pass through the client, which makes an INSERT or a SELECT of them. */
import { notSimulated } from '../../../kernel/support';
import { fail } from '../../../servers/postgresql/error';
import type { Result } from '../../../servers/sql/table';
import { quoted, unescaped } from '../../../servers/sql/tokens';
import type { Client } from './client';
import { copied } from './results';

export interface Copy {
  /** A table, or a query in parentheses. */
  readonly relation: string;
  readonly columns: string | undefined;
  readonly isImport: boolean;
  /** Undefined for STDIN and STDOUT. */
  readonly file: string | undefined;
  readonly isCsv: boolean;
  readonly hasHeader: boolean;
}

type Row = Result['rows'][number];

const SYNTAX = /^copy\b\s*(\(.*\)|[^(]+?)\s*(?:\((.*?)\)\s*)?\b(from|to)\s+('[^']*'|[^\s;(]+)(.*)$/is;
const SIMULATED_OPTIONS = /\b(with|format|text|csv|header|true|on)\b|[(),;']/gi;

/** Undefined for any other statement. */
export function parseCopy(sql: string): Copy | undefined {
  const [, relation, columns, direction = '', file = '', options = ''] = SYNTAX.exec(sql) ?? [];
  if (!relation) return undefined;
  const isCsv = /\bcsv\b/i.test(options);
  const others = isCsv ? options.replace(/delimiter\s+','/i, '') : options;
  if (others.replace(SIMULATED_OPTIONS, '').trim()) fail(notSimulated(`COPY with "${options.trim()}"`, 'CSV, HEADER'));
  return {
    relation,
    columns,
    isImport: direction.toLowerCase() === 'from',
    file: /^p?std(in|out)$/i.test(file) ? undefined : file.replace(/^'(.*)'$/s, '$1'),
    isCsv,
    hasHeader: /\bheader\b/i.test(options),
  };
}

/** Quotes tell an empty string from NULL. */
const csvLine = (row: Row) =>
  `${row.map((cell) => (cell !== null && /^$|[",\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell))}\n`;

function csvRows(lines: readonly string[]): Row[] {
  const text = lines.map((line) => `${line}\n`).join('');
  if (text.split('"').length % 2 === 0) fail('unterminated CSV quoted field');
  const rows: Row[] = [];
  let row: (string | null)[] = [];
  for (const [, field, end] of text.matchAll(/((?:"[^"]*"|[^",\n])*?)(,|\r?\n)/g)) {
    row.push(field ? field.replace(/"((?:[^"]|"")*)"/g, (_, inner: string) => inner.replaceAll('""', '"')) : null);
    if (end === ',') continue;
    rows.push(row);
    row = [];
  }
  return rows;
}

const textRow = (line: string): Row => line.split('\t').map((cell) => (cell === '\\N' ? null : unescaped(cell)));

export async function exportRows(client: Client, { relation, columns = '*', isCsv, hasHeader }: Copy) {
  const result = await client.query(
    relation.startsWith('(') ? relation.slice(1, -1) : `SELECT ${columns} FROM ${relation}`,
  );
  const rows = hasHeader ? [result.columns.map(({ name }) => name), ...result.rows] : result.rows;
  return { text: isCsv ? rows.map(csvLine).join('') : copied({ ...result, rows }), count: result.rows.length };
}

/** Returns the number of rows. */
export async function importRows(client: Client, copy: Copy, next: () => Promise<string | null>): Promise<number> {
  const lines: string[] = [];
  for (let line = await next(); line !== null && line !== '\\.'; line = await next()) lines.push(line);
  const values = (copy.isCsv ? csvRows(lines) : lines.map(textRow))
    .slice(copy.hasHeader ? 1 : 0)
    .map((row) => `(${row.map((cell) => (cell === null ? 'NULL' : quoted(cell)))})`);
  const columns = copy.columns ? `(${copy.columns})` : '';
  if (values.length > 0) await client.query(`INSERT INTO ${copy.relation} ${columns} VALUES\n${values.join(',\n')}`);
  return values.length;
}

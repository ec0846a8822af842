import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Failure } from '../../src/conformance/recording';
import type { Output } from './quorate';

export interface Expectation {
  readonly rc?: number;
  /** A multi-line regular expression that stdout or stderr must match. */
  readonly match?: string;
  /** One that they must not match. */
  readonly not?: string;
}

/** One failure if the output doesn't meet the expectation, and otherwise none. */
export function unmet(id: string, { rc, match, not }: Expectation, output: Output): Failure[] {
  const text = output.stdout + output.stderr;
  const has = (pattern: string) => new RegExp(pattern, 'm').test(text);
  const problems = [
    rc !== undefined && output.rc !== rc && `exit status ${output.rc}, not ${rc}`,
    match !== undefined && !has(match) && `lacks /${match}/`,
    not !== undefined && has(not) && `has /${not}/`,
  ].filter(Boolean);
  return problems.length > 0 ? [{ id, detail: `${problems.join('; ')}\n${text}` }] : [];
}

/** The rows of a folder's expected.tsv, whose first line names the columns. */
export function expectedRows<Row>(folder: string): Row[] {
  const lines = readFileSync(join(folder, 'expected.tsv'), 'utf8').trim().split('\n');
  const [columns = [], ...rows] = lines.map((line) => line.split('\t'));
  return rows.map((row) => Object.fromEntries(columns.map((column, at) => [column, row[at]])) as Row);
}

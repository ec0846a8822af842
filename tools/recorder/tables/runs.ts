// The recorded runs of a sheet: a line for each time that a row was played.
import { createHash } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readJsonLines } from '../../../src/conformance/recording';
import { setupLines, trialLines } from './scripts';
import { type Row, type Sheet, TABLES_FOLDER } from './sheets';

/** What one look printed, standard error last. */
export interface Sight {
  readonly look: string;
  readonly node: string;
  readonly rc: number;
  readonly output: string;
}

export interface Run {
  readonly row: string;
  /** Of the lines that were played. */
  readonly digest: string;
  readonly sights: readonly Sight[];
}

export const recordingOf = ({ id }: Sheet): string => join(TABLES_FOLDER, `${id}.jsonl`);

export function digestOf(sheet: Sheet, row: Row): string {
  const lines = JSON.stringify([setupLines('real', sheet), trialLines('real', sheet, row)]);
  return createHash('sha256').update(lines).digest('hex').slice(0, 8);
}

/** In the order of the rows, and without the runs whose lines have changed since. */
function current(sheet: Sheet, runs: readonly Run[]): Run[] {
  return sheet.rows.flatMap((row) => {
    const digest = digestOf(sheet, row);
    return runs.filter((run) => run.row === row.name && run.digest === digest);
  });
}

export function readRuns(sheet: Sheet): Run[] {
  const path = recordingOf(sheet);
  return existsSync(path) ? current(sheet, readJsonLines<Run>(path)) : [];
}

/** It reads the file again, because another recording of the sheet may have ended meanwhile. */
export function addRuns(sheet: Sheet, runs: readonly Run[]): void {
  const all = current(sheet, [...readRuns(sheet), ...runs]);
  writeFileSync(recordingOf(sheet), all.map((run) => `${JSON.stringify(run)}\n`).join(''));
}

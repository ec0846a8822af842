import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { labPrint } from '../../src/lab/format/files';
import { unpackZip } from '../../src/lab/format/pack';
import { labAt } from '../../src/pages/class/lab-address';
import { temporaryFile } from '../cases/quorate';
import { expectGrades, grade, SLOW } from './grading';
import { hashOf, storedClasses, storedWork } from './stored';

/** 1.0.0 wrote this note although nobody had regraded. */
const FALSE_NOTE = /"[^"]*: Regraded with the current goals\."/g;
const BROWSER_NOTE = /(; )?(Same browser as|Somebody joined as) [^;"]*/g;
/** Until 1.4.0, the CSV worded an exam's standing like a lab's, and left out the notes on shared browsers. */
const inEarlierWords = (csv: string) =>
  csv.replaceAll('"Not passed"', '"Not complete"').replaceAll('"Passed"', '"Complete"').replace(BROWSER_NOTE, '');
/** It kept a spreadsheet from finding the ID. The changelog has the upgrade step. */
const ID_APOSTROPHE = /"'(?=\d+")/g;
const rowsOf = (csv: string) => Papa.parse(csv, { header: true, skipEmptyLines: true }).data;

/** Opening a class file may migrate it, so the command gets a copy. */
function copyOf(folder: string, file: string): string {
  const bytes = readFileSync(join(folder, file));
  return file.endsWith('.gz')
    ? temporaryFile(file.replace(/\.gz$/, ''), gunzipSync(bytes))
    : temporaryFile(file, bytes);
}

for (const { name, folder, lab, zip, papers } of storedWork('results'))
  test(`${name}: the results keep their grades`, SLOW, async () => {
    const located = papers.map((paper) => ({ ...paper, file: join(folder, paper.file) }));
    const linked = await labAt(hashOf(folder, lab));
    await expectGrades(linked, located);
    if (typeof linked === 'string') return;

    // A drill's link draws its lab again, while the zip holds what that release drew.
    const path = join(folder, zip ?? lab.replace(/\.link\.txt$/, '.zip'));
    if (labPrint(unpackZip(readFileSync(path), path)) !== labPrint(linked)) await expectGrades(path, located);
  });

for (const { name, folder, args, csv } of storedClasses())
  test(`${name}: the gradebook is the same, apart from new columns and revision notes`, SLOW, async () => {
    const copies = args.map((argument) => (argument.startsWith('--') ? argument : copyOf(folder, argument)));
    const { rc, stdout, stderr } = await grade(...copies, '--csv');
    expect(rc, stderr).toBe(0);
    expect(rowsOf(inEarlierWords(stdout))).toMatchObject(
      rowsOf(readFileSync(join(folder, csv), 'utf8').replace(FALSE_NOTE, '').replace(ID_APOSTROPHE, '"')),
    );
  });

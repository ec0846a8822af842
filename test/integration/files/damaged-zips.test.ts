import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { GradebookError } from '../../../src/classroom/gradebook/messages';
import { readRoster } from '../../../src/classroom/gradebook/read-roster';
import { syllabusFilesOf } from '../../../src/course/syllabus/pack';
import { readPortfolio } from '../../../src/engine/portfolio/file';
import { packZip, unpackZip } from '../../../src/lab/format/pack';
import { LabError, problemText } from '../../../src/lab/format/problem';
import { TEMPLATES } from '../../../src/lab/format/templates';
import { damagedCopies } from '../../damaged-copies';

const REFUSED = 'refused';

const lab = TEMPLATES.find(({ name }) => name === 'small')!.files('small');
const course = packZip({
  'course.yaml': 'title: Autumn\n',
  ...Object.fromEntries(Object.entries(lab).map(([path, text]) => [`labs/small/${path}`, text])),
});

const row = (text: string) => `<row><c t="inlineStr"><is><t>${text}</t></is></c></row>`;
const sheet = `<worksheet><sheetData>${['Name', 'Ann Lee', 'Bob Kim'].map(row).join('')}</sheetData></worksheet>`;
const workbook = (level: 0 | 6) =>
  zipSync({ 'xl/worksheets/sheet1.xml': strToU8(sheet) }, { level, mtime: '2026-01-01' });

function openWork(bytes: Uint8Array) {
  const work = readPortfolio(bytes);
  return typeof work === 'string' ? REFUSED : work;
}

function openCourse(bytes: Uint8Array) {
  return syllabusFilesOf([['course.zip', bytes]]);
}

test.each<[string, Uint8Array, (bytes: Uint8Array) => unknown]>([
  ['a lab', packZip(lab), unpackZip],
  ['a course', course, openCourse],
  ['a work file', readFileSync('test/released/1.2.0/work.quorate.zip'), openWork],
  ['a roster', workbook(6), readRoster],
  ['an uncompressed roster', workbook(0), readRoster],
])(
  'of 1,000 flipped bits and truncations of %s, none opens with changed contents',
  (_, bytes, open) => {
    const sound = open(bytes);
    const changed = [...damagedCopies(bytes, 1_000)].filter(({ copy }) => {
      try {
        const opened = open(copy);
        return opened !== REFUSED && !isDeepStrictEqual(opened, sound);
      } catch (error) {
        if (error instanceof LabError || error instanceof GradebookError) return false;
        throw error;
      }
    });

    expect(sound).not.toBe(REFUSED);
    expect(changed.map(({ damage }) => damage)).toEqual([]);
  },
  120_000,
);

function refusalOf(open: () => unknown): unknown {
  try {
    return open();
  } catch (error) {
    if (error instanceof GradebookError) return [error.text.en, error.text.ko];
    return (['en', 'ko'] as const).map((language) => problemText((error as LabError).problems[0]!, language));
  }
}

test.each([
  [
    'a lab whose time limit went from 90 to 94',
    () => unpackZip(readFileSync('test/integration/files/flipped-bit.zip')),
  ],
  [
    'a roster with a changed name',
    () => readRoster(Buffer.from(Buffer.from(workbook(0)).toString('latin1').replace('Ann', 'Anl'), 'latin1')),
  ],
  [
    'a zip that ends with a zip inside it',
    () => unpackZip(zipSync({ 'lab.zip': packZip(lab) }, { level: 0 }).subarray(0, -40)),
  ],
])('%s is called damaged in both languages', (_, open) => {
  expect(refusalOf(open)).toEqual([expect.stringContaining('damaged'), expect.stringContaining('손상')]);
});

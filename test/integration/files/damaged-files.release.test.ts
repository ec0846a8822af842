import { readdirSync, readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { strFromU8, strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { backupText, readGradebookBackup } from '../../../src/classroom/gradebook/backup';
import { GradebookError } from '../../../src/classroom/gradebook/messages';
import { readRoster } from '../../../src/classroom/gradebook/read-roster';
import { syllabusFilesOf, syllabusOfLink } from '../../../src/course/syllabus/pack';
import { codeOf, readAs } from '../../../src/engine/class/code';
import { RefusalError } from '../../../src/engine/class/refusal';
import { resultSchema, sealed } from '../../../src/engine/class/result';
import { unpackWorld } from '../../../src/engine/persistence/world-file';
import { readPortfolio } from '../../../src/engine/portfolio/file';
import { packLink, packZip, unpackLink, unpackZip } from '../../../src/lab/format/pack';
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

/** Grading begins with the same comparison. */
function openResult(bytes: Uint8Array) {
  const result = readAs(resultSchema, strFromU8(bytes));
  return sealed(result).seal === result.seal ? result : REFUSED;
}

/** A link to a run has the same packing. */
const openWorld = (bytes: Uint8Array) => unpackWorld(new Uint8Array(bytes)).catch(() => REFUSED);

const released = (path: string) => readFileSync(`test/released/${path}`);
const result = released('1.4.0/kiosk.result.json');
const backup = strToU8(backupText(readGradebookBackup(released('0.12.2/backup.json'))));

async function openedOrRefused(open: () => unknown): Promise<unknown> {
  try {
    return await open();
  } catch (error) {
    if (error instanceof LabError || error instanceof GradebookError || error instanceof RefusalError) return REFUSED;
    throw error;
  }
}

// The class file has a test of its own.
test.each<[string, Uint8Array, (bytes: Uint8Array) => unknown]>([
  ['a world', released('1.4.0/worlds/ailing.json.gz'), openWorld],
  ['a result', result, openResult],
  ['a result’s code', strToU8(codeOf(JSON.parse(String(result)))), openResult],
  ['a gradebook’s backup', backup, readGradebookBackup],
  ['a lab’s link', strToU8(packLink(lab)), (bytes) => unpackLink(strFromU8(bytes))],
  ['a course’s link', released('0.12.2/course.link.txt'), (bytes) => syllabusOfLink(strFromU8(bytes))],
  ['a drill', released('0.8.1/drill.zip'), unpackZip],
  ['a set of drills', released('1.1.0/set.zip'), unpackZip],
  ['a draft of the studio', released('1.4.0/scenario.zip'), unpackZip],
  ['a lab', packZip(lab), unpackZip],
  ['a course', course, openCourse],
  ['a work file', readFileSync('test/released/1.2.0/work.quorate.zip'), openWork],
  ['a roster', workbook(6), readRoster],
  ['an uncompressed roster', workbook(0), readRoster],
])(
  'of 1,000 flipped bits and truncations of %s, none opens with changed contents',
  async (_, bytes, open) => {
    const sound = await open(bytes);
    const changed: string[] = [];
    for (const { damage, copy } of damagedCopies(bytes, 1_000)) {
      const opened = await openedOrRefused(() => open(copy));
      if (opened !== REFUSED && !isDeepStrictEqual(opened, sound)) changed.push(damage);
    }

    expect(sound).not.toBe(REFUSED);
    expect(changed).toEqual([]);
  },
  300_000,
);

const BACKUPS = readdirSync('test/released', { recursive: true, encoding: 'utf8' }).filter((path) =>
  path.endsWith('backup.json'),
);

test.each(BACKUPS)('%s opens without a checksum', (path) => {
  const { results, labs } = JSON.parse(String(released(path)));

  expect(results.length).toBeGreaterThan(0);
  expect(readGradebookBackup(released(path))).toMatchObject({ results, labs });
});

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

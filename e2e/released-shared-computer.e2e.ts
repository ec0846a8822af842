// Each test restores one part of the storage, because the other parts would make up for its loss.
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { type Page, test } from '@playwright/test';
import { classClient } from '../src/classroom/live/client';
import { packLink, unpackZip } from '../src/lab/format/pack';
import { textOf } from '../test/released/stored';
import { startClassServer } from './class-server';
import { saved } from './live-class';
import { expect, expectTexts, PATIENCE_MS, restoreStorage } from './released';

const FOLDER = 'test/released/1.2.0';
const STORAGE: { local: object; databases: { name: string }[] } = JSON.parse(textOf(FOLDER, 'unsent.storage.json.br'));
const STUDENT_A = 'class-WUCRK7FCKBZ9';

let server: Awaited<ReturnType<typeof startClassServer>>;
let page: Page;

test.use({ locale: 'en-US' });
test.describe.configure({ timeout: 3 * PATIENCE_MS });

test.beforeEach(async ({ browser }) => {
  server = await startClassServer(saved('class.db', gunzipSync(readFileSync(`${FOLDER}/class.db.gz`))));
  page = await browser.newPage({ baseURL: server.students });
});

test.afterEach(async () => {
  await page.close();
  await server.kill();
});

const disconnect = () => page.route('**/api/**', (route) => route.abort());

async function restorePart(names: RegExp): Promise<void> {
  const local = Object.fromEntries(Object.entries(STORAGE.local).filter(([key]) => names.test(key)));
  const databases = STORAGE.databases.filter(({ name }) => names.test(name));
  await restoreStorage(page, JSON.stringify({ local, databases }));
}

test('1.2.0 syllabus: the course shows without the server', async () => {
  await restorePart(/syllabus/);
  await disconnect();
  await page.goto('./#home');

  await expectTexts(page, ['Exam day']);
  await expect(page.locator('.syllabus [data-activity]')).toContainText(['Two files', 'Three files', 'Exam']);
});

test('1.2.0 reserved exam: without the server it stays locked, except for the instructor', async () => {
  const link = `./#${packLink(unpackZip(readFileSync(`${FOLDER}/lms-exam.zip`), 'lms-exam.zip'))}`;
  await restorePart(/reserved-exams/);
  await disconnect();
  await page.goto(link);
  await expectTexts(page, ['Open your instructor’s link and sign in.']);

  await restoreStorage(page, textOf(FOLDER, 'instructor.storage.json'));
  await page.goto(link);
  await expectTexts(page, ['Create three files.', 'Finish and grade']);
});

test('1.2.0 progress that was put aside: it returns with its student', async () => {
  // Otherwise the server's record would bring the same progress.
  await classClient(server.instructor, server.instructor.replace(/.*=/, '')).remove(STUDENT_A);
  await restorePart(/progress-of|last-member/);

  await page.goto(server.students);
  await page.getByRole('dialog').getByLabel('Your name').fill('Student A');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-activity$=" two-files"] .is-good')).toBeVisible();
});

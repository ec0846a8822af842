import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { type Page, test } from '@playwright/test';
import Papa from 'papaparse';
import { classClient } from '../src/classroom/live/client';
import { randomId } from '../src/classroom/live/joining';
import { versionsOf } from '../src/classroom/sittings/sitting';
import { TestLms } from '../test/integration/lms/test-lms';
import { textOf } from '../test/released/stored';
import { downloaded } from './class';
import { COMMAND, clientOf, startClassServer } from './class-server';
import { button, saved, show } from './live-class';
import { LmsPlayer } from './lms-player';
import { expect, expectTexts, PATIENCE_MS, restoreStorage } from './released';
import { API } from './sitting-page';
import { storedText } from './stored-text';
import { Student } from './student';

const FOLDER = 'test/released/1.2.0';
const AFTER_LMS_DEADLINE = '2027-01-02T06:00:00Z';
const DURING_MIDTERM = '2027-01-04T06:15:00Z';
const STUDENT_A = 'class-HPYLU3D42Z53';

test.use({ locale: 'en-US' });
test.describe.configure({ timeout: 3 * PATIENCE_MS });

const rowsOf = (csv: string) => Papa.parse<Record<string, string>>(csv.trim(), { header: true }).data;

async function expectGradebook(page: Page, folder: string, texts: readonly string[]): Promise<void> {
  await restoreStorage(page, textOf(folder, 'gradebook.storage.json.br'));
  await page.goto('class.html');
  await show(page, 'Gradebook');
  await expectTexts(page, texts);

  const csv = await downloaded(button(page, 'Export CSV'));
  expect(rowsOf(String(csv))).toMatchObject(rowsOf(textOf(folder, 'gradebook.csv')));
}

test('1.1.0 gradebook: the browser keeps its grades, its roster and a comment', async ({ page }) => {
  await expectGradebook(page, 'test/released/1.1.0', ['3 / 3', '1 / 3', 'Student A']);
});

test('1.2.0 gradebook: the browser keeps its grades, and the one that was changed', async ({ page }) => {
  await expectGradebook(page, FOLDER, ['5 / 8', '7 / 8', 'Explained in person']);
});

test('1.4.0 gradebook: the browser keeps the note on an old result that fails the test', async ({ page }) => {
  await expectGradebook(page, 'test/released/1.4.0', ['5 / 7']);
});

test('1.2.0 unsent work: a lab’s result and an exam’s last command reach the class', async ({ browser }) => {
  const server = await startClassServer(saved('class.db', gunzipSync(readFileSync(`${FOLDER}/class.db.gz`))));
  const instructor = classClient(server.instructor, server.instructor.replace(/.*=/, ''));
  const page = await browser.newPage({ baseURL: server.students });

  try {
    await restoreStorage(page, textOf(FOLDER, 'unsent.storage.json.br'));
    await page.goto('./');
    await expectTexts(page, [
      'Student B',
      'Grade: 2 / 3',
      'counts only if your instructor accepts it',
      'All lab work sent',
    ]);

    const { exams } = await instructor.examsOverview();
    const sitting = exams.flatMap(({ sittings }) => sittings).find(({ name }) => name === 'Student B');
    const late = sitting && versionsOf(sitting).find(({ isLate }) => isLate);
    if (!late) throw new Error('the unsent input did not arrive');

    const { lab, student, number } = sitting;
    await instructor.changeExam({ id: randomId(), lab, action: { kind: 'count', student, number, ...late } });
    await expectTexts(page, ['Grade: 3 / 3']);

    await page.goto(server.instructor);
    await show(page, 'Gradebook');
    await expect(page.locator('[data-student="Student B"] [data-lab="two-files"]')).toContainText('2 / 2');
  } finally {
    await page.close();
    await server.kill();
  }
});

test('1.3.0 shared computer: a sealed exam goes on offline, then makes way for the last student', async ({
  browser,
}) => {
  const folder = 'test/released/1.3.0';
  const server = await startClassServer(saved('class.db', gunzipSync(readFileSync(`${folder}/class.db.gz`))));
  const instructor = clientOf(server.instructor);
  const page = await browser.newPage({ baseURL: server.students });

  try {
    await restoreStorage(page, textOf(folder, 'sitting.storage.json.br'));
    await page.clock.setSystemTime(DURING_MIDTERM);
    await page.route(API, (route) => route.abort());
    await page.goto('./');
    await expect(button(page, 'Finish and grade')).toBeVisible();

    const student = new Student(page);
    await student.focusTerminal('prod1');
    expect(await student.type('pcs constraint order', 'prod1')).toMatch(/spooler.* then .*dispatcher/);

    await page.unroute(API);
    await expectTexts(page, ['Grade: 10 / 40', 'counts only if your instructor accepts it', 'All lab work sent']);

    await button(page, 'What is shared').click();
    await button(page, 'Sign out on this computer').click();
    await expect(page.locator('.class-bar')).toHaveCount(0);

    // Otherwise the server's record would bring the same progress.
    await instructor.remove(STUDENT_A);
    const invitation = (await instructor.invitations()).find(({ name }) => name === 'Student A');
    await page.goto(`./#join=${invitation?.code}`);
    await button(page, 'Join').click();

    await expect(page.locator('[data-activity$=" two-files"] .is-good')).toBeVisible();
    await expect.poll(() => storedText(page)).not.toMatch(/sealed-start|spooler/);
  } finally {
    await page.close();
    await server.kill();
  }
});

test('1.2.0 exam in an LMS: a new package grades the second sitting, which was still running', async ({ page }) => {
  const zip = test.info().outputPath('scorm.zip');
  execFileSync(process.execPath, [COMMAND, 'package', 'scorm', `${FOLDER}/lms-exam.zip`, '-o', zip]);
  const lms = new TestLms(readFileSync(zip));
  await lms.listen();

  try {
    const core = { student_id: 's1', student_name: 'Student A', credit: 'credit' };
    const cmi = { core, suspend_data: JSON.parse(textOf(FOLDER, 'lms.json'))['cmi.suspend_data'] };
    await page.clock.setSystemTime(AFTER_LMS_DEADLINE);
    const player = await LmsPlayer.scorm(page, lms, cmi);
    await player.press('Full screen');
    await player.expectStatus('LMS');

    // After its stored deadline, the sitting must end by itself.
    await expect
      .poll(() => lms.committed)
      .toMatchObject({ 'cmi.core.lesson_status': 'passed', 'cmi.core.score.raw': '66.67' });
  } finally {
    lms.close();
  }
});

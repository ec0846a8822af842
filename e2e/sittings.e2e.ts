import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import type { LabFiles } from '../src/lab/format/files';
import { packLink } from '../src/lab/format/pack';
import { COMMAND } from './class-server';
import { shiftDate, startExamClass } from './exam-class';
import { EXAM } from './exam-lab';
import { button } from './live-class';
import { API, deadlineOn, enter, expectDeadline, expectText, finish, PATIENT } from './sitting-page';
import { Student } from './student';

const LAB = 'three-files';
const DRAWN = 'exam-set-2-77-30-0';

let exam: Awaited<ReturnType<typeof startExamClass>> | undefined;
test.afterEach(() => exam?.close());
test.use({ locale: 'en-US', actionTimeout: 60_000 });

/** Draws from the library of tasks, which only the command's bundle can load. */
function drawnExam(): LabFiles {
  const folder = test.info().outputPath(DRAWN);
  execFileSync(process.execPath, [COMMAND, 'task', 'new', folder, '--exam', '--seed', '77', '--minutes', '30']);
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]));
}

test('signed out, an exam’s link asks to sign in until the reviews are released', async ({ browser, page }) => {
  exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM);
  await page.goto(new URL(`/#${packLink(EXAM)}&student=Student%20A&copy=A`, exam.instructorLink).href);
  await expectText(page, 'Open your instructor’s link and sign in.');
  await expect(page.locator('.terminal-panel')).toHaveCount(0);

  await page.route(API, (route) => route.abort());
  await page.reload();
  await expectText(page, 'Open your instructor’s link and sign in.');

  await page.unroute(API);
  await exam.change({ kind: 'reviews', areReleased: true });
  await enter(new Student(page));
});

test('the instructor can grade a student who has not begun', async ({ browser, page }) => {
  exam = await startExamClass(browser, DRAWN, { lab: DRAWN }, drawnExam());
  await page.goto(exam.instructorLink);
  await page.getByText('Exams', { exact: true }).click();
  await page.getByRole('button', { name: 'Details' }).click();
  await button(page, 'Change grade…').click();
  await page.getByRole('spinbutton').fill('7');
  await page.getByLabel('Reason').fill('Oral exam');
  await button(page, 'Save').click();
  await expectText(page, '7 / ');
});

test('a timed drill set gives no hint, and its cause only in the review', async ({ browser }) => {
  exam = await startExamClass(browser, 'drill-set-3-1-fencing-beginner', { drills: 'fencing' });
  await exam.change({ kind: 'settings', settings: { sittings: 1, minutes: 20 } });
  const { page } = await exam.computer();
  await page.getByRole('link', { name: 'Back to the course' }).click();
  await expect(page.locator('[data-activity]')).toHaveText(/^Exam.*20 min$/);

  await page.locator('[data-activity]').click();
  await button(page, 'Begin the exam').click();
  await expect(button(page, 'Finish and grade')).toBeVisible(PATIENT);
  await expect(page.getByRole('button', { name: /Hint|Give up/ })).toHaveCount(0);

  await finish(page);
  await expectText(page, 'Not passed');
  await exam.change({ kind: 'reviews', areReleased: true });
  await button(page, 'See the full result').click();
  await expect(page.locator('.debrief')).toBeVisible(PATIENT);
});

test('a drawn exam’s link leads to its sitting under any name', async ({ browser }) => {
  exam = await startExamClass(browser, DRAWN, { lab: DRAWN }, drawnExam());
  const { page } = await exam.computer();
  await page.goto(new URL('#exam=set-2-77-30-0&student=Other', page.url()).href);
  await button(page, 'Begin the exam').click();
  await expectText(page, 'Repair the cluster');

  await finish(page);
  await expectText(page, 'Grade: 0 /');
  await exam.change({ kind: 'reviews', areReleased: true });
  await button(page, 'See the full result').click();
  await expect(page.locator('[data-answer="fault"]')).toBeVisible(PATIENT);
});

test('without a class, setting the computer’s clock neither ends nor extends an exam', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { address: `./#${packLink(EXAM)}` });
  await enter(student);
  await student.type('true', 'node1');
  const deadline = await deadlineOn(page);

  for (const minutes of [540, -20, 40]) {
    await shiftDate(page, minutes);
    await student.type('true', 'node1');
    await page.waitForTimeout(1_500);
    await expectDeadline(page, deadline);
  }
});

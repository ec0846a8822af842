import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { versionsOf } from '../src/classroom/sittings/sitting';
import type { LabFiles } from '../src/lab/format/files';
import { packLink } from '../src/lab/format/pack';
import { accessibilityProblems } from './axe';
import { COMMAND } from './class-server';
import { expectSent, shiftDate, startExamClass } from './exam-class';
import { EXAM, secondsLeft } from './exam-lab';
import { button } from './live-class';
import { Student } from './student';

const LAB = 'three-files';
const DRAWN = 'exam-set-2-77-30-0';
const API = '**/api/**';
const PATIENT = { timeout: 120_000 };

let exam: Awaited<ReturnType<typeof startExamClass>> | undefined;
test.afterEach(() => exam?.close());
test.use({ locale: 'en-US', actionTimeout: 60_000 });

const expectText = (page: Page, text: string) => expect(page.locator('body')).toContainText(text, PATIENT);

/** In seconds on the test's own clock. */
const deadlineOn = async (page: Page) => (await secondsLeft(page)) + performance.now() / 1000;

/** Within five seconds. */
const expectDeadline = (page: Page, deadline: number) => expect.poll(() => deadlineOn(page)).toBeCloseTo(deadline, -1);

async function enter(student: Student, how?: string): Promise<void> {
  if (how) await button(student.page, how).click();
  await expect(student.page.locator('.lab-header .time-left')).toBeVisible(PATIENT);
  await student.focusTerminal('node1');
}

/** Draws from the library of tasks, which only the command's bundle can load. */
function drawnExam(): LabFiles {
  const folder = test.info().outputPath(DRAWN);
  execFileSync(process.execPath, [COMMAND, 'task', 'new', folder, '--exam', '--seed', '77', '--minutes', '30']);
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]));
}

async function finish(page: Page): Promise<void> {
  await button(page, 'Finish and grade').click();
  await button(page, 'Grade now').click();
  await expectText(page, 'You have finished the exam.');
}

test('a sitting keeps the server’s time, changes computers, and hides its review', async ({ browser }) => {
  exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM);
  await exam.change({ kind: 'settings', settings: { sittings: 1, opensAt: Date.now() + 3_600_000 } });
  const first = await exam.computer();
  const { page } = first;
  await expectText(page, 'This exam has not opened yet.');

  await exam.change({ kind: 'settings', settings: { sittings: 1 } });
  await shiftDate(page, -540);
  await enter(first, 'Begin the exam');
  const deadline = await deadlineOn(page);
  await shiftDate(page, 540);
  await first.type('touch one', 'node1');
  await shiftDate(page, -20);
  await exam.change({ kind: 'extra-time', minutes: 10 });
  await expectText(page, 'Your instructor has added 10 min.');
  await expectDeadline(page, deadline + 600);
  await expectSent(page);

  const copy = await browser.newPage();
  await copy.goto(exam.instructorLink);
  await expectText(copy, 'Student A');
  await copy.goto(new URL(`#follow=${await exam.instructor.cluster(exam.member.id)}&copy=A`, page.url()).href);
  await expectText(copy, 'touch one');
  await copy.close();

  const second = await exam.computer();
  await enter(second, 'Continue here');
  await expectDeadline(second.page, deadline + 600);
  await expectText(page, 'You have continued at another computer');
  await second.type('cp one two', 'node1');
  await expectSent(second.page);
  await second.page.context().close();

  await enter(first, 'Continue here');
  expect(await first.type('ls', 'node1')).toContain('two');
  await finish(page);
  await expectText(page, 'Grade: 2 / 3');
  await expectText(page, 'You have no sitting left.');
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.goto(new URL(`#${packLink(EXAM)}`, page.url()).href);
  await page.waitForURL(({ hash }) => hash === '');
  await expectText(page, 'once your instructor releases it');
  await expect(page.locator('.terminal-panel')).toHaveCount(0);

  await page.getByRole('link', { name: 'Back to the course' }).click();
  await page.locator('[data-activity]').click();
  await exam.change({ kind: 'reviews', areReleased: true });
  await button(page, 'See the full result').click();
  await expectText(page, 'The file three is missing.');
});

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

// No routing here, because it turns the HTTP cache off. The configuration blocks service workers, as plain HTTP does.
test('with the server dead, a student runs commands for the first time and finishes', async ({ browser }) => {
  exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM);
  const student = await exam.computer();
  const { page } = student;
  await enter(student, 'Begin the exam');
  await expectText(page, 'Downloading for offline work');
  await expect(page.locator('.class-bar')).not.toContainText('Downloading', PATIENT);

  await exam.killServer();
  await expectText(page, 'Keep working: the clock runs on');
  expect(await student.type('man awk | head', 'node1')).toContain('lines and their fields');
  expect(await student.type("awk 'BEGIN { print 6 * 7 }' | tee one", 'node1')).toContain('42');

  await page.keyboard.type('vi two\n');
  await expect.poll(() => student.screen('node1')).toContain('[New');
  await page.keyboard.type(':wq\n');
  await expect.poll(() => student.screen('node1')).toMatch(/#$/);

  await finish(page);
  await expect(page.locator('.download-banner')).toHaveCount(0);
  await exam.restartServer();
  await expectText(page, 'Grade: 2 / 3');
});

test('a computer whose unsent work was left behind says so', async ({ browser }) => {
  exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM);
  const first = await exam.computer();
  await enter(first, 'Begin the exam');
  await first.type('touch one', 'node1');
  await expectSent(first.page);
  await first.page.route(API, (route) => route.abort());
  await first.type('touch dropped', 'node1');

  const second = await exam.computer();
  await enter(second, 'Continue here');
  await second.type('touch two', 'node1');
  await expectSent(second.page);
  await second.page.context().close();

  await first.page.unroute(API);
  await enter(first, 'Continue here');
  await expectText(first.page, 'Your machines now have the work that the server counts.');
  expect(await first.type('ls', 'node1')).toContain('two');
  expect(await first.screen('node1')).not.toContain('dropped');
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

test('work goes on through failing requests and a reload, and late work waits for the instructor', async ({
  browser,
}) => {
  exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM);
  const student = await exam.computer();
  const { page } = student;
  page.on('dialog', (dialog) => void dialog.accept());
  await enter(student, 'Begin the exam');
  const deadline = await deadlineOn(page);

  await page.route(API, (route) => route.abort());
  await student.type('touch one', 'node1');
  await expectText(page, 'Lab work not sent yet');
  await page.reload();
  await enter(student);
  await expectDeadline(page, deadline);
  await student.type('cp one two', 'node1');
  await page.unroute(API);
  await expectSent(page);

  // An idle page sends nothing late, and goes on when the sitting is reopened.
  const own = { student: exam.member.id, number: 1 };
  await exam.change({ kind: 'collect' });
  await expectText(page, 'Your instructor has collected the exam.');
  await expectText(page, 'Grade: 2 / 3');
  await expect(page.locator('body')).not.toContainText('after the end');
  await exam.change({ kind: 'reopen', ...own, minutes: 5 });
  await enter(student);

  await page.route(API, (route) => route.abort());
  await student.type('touch three', 'node1');
  await exam.change({ kind: 'collect' });
  await page.unroute(API);
  await expectText(page, 'counts only if your instructor accepts it');
  await expectText(page, 'Grade: 2 / 3');

  const { exams } = await exam.instructor.examsOverview();
  const late = exams.flatMap(({ sittings }) => sittings.flatMap(versionsOf)).find(({ isLate }) => isLate);
  await exam.change({ kind: 'count', ...own, branch: late?.branch ?? '', length: late?.length ?? 0 });
  await expectText(page, 'Grade: 3 / 3');

  await page.goto(new URL('#course', page.url()).href);
  await expect(page.locator('section.course')).toBeVisible();
});

test('a sitting whose page is closed ends and is graded, and the next one starts afresh', async ({ browser }) => {
  exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM);
  const first = await exam.computer();
  await enter(first, 'Begin the exam');
  await first.type('touch one', 'node1');
  await expectSent(first.page);
  await first.page.context().close();
  await exam.change({ kind: 'settings', settings: { sittings: 2, closesAt: Date.now() + 1_000 } });

  const second = await exam.computer();
  for (const text of ['Time is up.', 'This exam has closed.', 'Grade: 1 / 3']) await expectText(second.page, text);

  await exam.change({ kind: 'allow-sitting', student: exam.member.id, number: 2 });
  await enter(second, 'Begin another sitting');
  expect(await second.type('ls one', 'node1')).toContain('No such file');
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

import { expect, test } from '@playwright/test';
import { versionsOf } from '../src/classroom/sittings/sitting';
import { packLink } from '../src/lab/format/pack';
import { accessibilityProblems } from './axe';
import { deliveryWidth, expectSent, reloadWithDateShifted, shiftDate, startExamClass, untilIdle } from './exam-class';
import { EXAM } from './exam-lab';
import { button, classroomAt } from './live-class';
import { API, deadlineOn, enter, expectDeadline, expectText, finish, PATIENT } from './sitting-page';

const LAB = 'three-files';
/** Unlike loopback, it is no secure context. */
const PLAIN_HOST = 'exam.classroom.test';

let exam: Awaited<ReturnType<typeof startExamClass>> | undefined;
test.afterEach(() => exam?.close());
test.use({ locale: 'en-US', ...classroomAt(PLAIN_HOST) });

for (const host of ['127.0.0.1', PLAIN_HOST]) {
  test(`a sitting keeps the server’s time, changes computers, and hides its review (${host})`, async ({ browser }) => {
    exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM, host);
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
    await copy.goto(new URL(`./#follow=${await exam.instructor.cluster(exam.member.id)}&copy=A`, copy.url()).href);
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
    await expectText(page, 'You have no attempts left.');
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

  // No routing here, because it turns the HTTP cache off. The configuration blocks service workers, as plain HTTP does.
  test(`with the server dead, a student runs commands for the first time and finishes (${host})`, async ({
    browser,
  }) => {
    exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM, host);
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

  test(`a computer whose unsent work was left behind says so (${host})`, async ({ browser }) => {
    exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM, host);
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

  test(`work goes on through failing requests and a reload, and late work waits for the instructor (${host})`, async ({
    browser,
  }) => {
    exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM, host);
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
    await expectText(page, 'Lab work not sent yet');
    const unsentWidth = await deliveryWidth(page);
    await page.unroute(API);
    await expectSent(page);
    expect(await deliveryWidth(page)).toBe(unsentWidth);
    await untilIdle(page, exam.instructor);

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

  test(`a sitting whose page is closed ends and is graded, and the next one starts afresh (${host})`, async ({
    browser,
  }) => {
    exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM, host);
    const first = await exam.computer();
    await enter(first, 'Begin the exam');
    await first.type('touch one', 'node1');
    await expectSent(first.page);
    await first.page.context().close();
    await exam.change({ kind: 'settings', settings: { sittings: 2, closesAt: Date.now() + 1_000 } });

    const second = await exam.computer();
    for (const text of ['Time is up.', 'This exam has closed.', 'Grade: 1 / 3']) await expectText(second.page, text);

    await exam.change({ kind: 'allow-sitting', student: exam.member.id, number: 2 });
    await enter(second, 'Begin another attempt');
    expect(await second.type('ls one', 'node1')).toContain('No such file');
  });

  test(`a sitting outlasts five corrections of the clock, each with a reload (${host})`, async ({ browser }) => {
    exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM, host);
    const student = await exam.computer();
    const { page } = student;
    expect(await page.evaluate(() => isSecureContext)).toBe(host !== PLAIN_HOST);
    await enter(student, 'Begin the exam');
    await student.type('touch one', 'node1');
    const deadline = await deadlineOn(page);

    for (const hours of [1, 2, 3, 4, 5]) {
      await expectSent(page);
      await reloadWithDateShifted(page, -60 * hours);
      await enter(student);
    }
    await expectDeadline(page, deadline);
    await student.type('cp one two', 'node1');
    await finish(page);
    await expectText(page, 'Grade: 2 / 3');
  });
}

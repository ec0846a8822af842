import { expect, type Page, test } from '@playwright/test';
import { checkResults, handIn, rowOf } from './class';
import { startClassServer } from './class-server';
import { button, rowOf as rowOfStudent, show } from './live-class';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const SLOW = { timeout: 120_000 };
const EXAM_LINK = '#exam=set-1-5-30-2';
/** It solves the first task of 김민준's paper. */
const FIRST_ANSWER = 'pcs resource update website op monitor interval=8s timeout=30s --wait';

test('a failed task is explained, corrected, and counts as done with help', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await page.goto('./#task');
  await page.getByText('Choose the task yourself').click();
  await expect(page.getByRole('button', { name: /Tune an operation/ })).toBeVisible();

  await page.goto('./#task=operation-timing-1');
  await expect(page.locator('.lab-title')).toContainText('Tune an operation', SLOW);
  await finish(page, 'Finish and grade', 'Grade now');
  await expect(page.locator('.requirement')).toContainText('timeout');

  await page.getByRole('button', { name: 'Back to my work' }).click();
  await expect(page.locator('.exam-result')).toBeHidden();
  await student.focusTerminal('prod1');
  await student.type('pcs resource update booking-web op monitor interval=5s timeout=30s --wait', 'prod1');
  await finish(page, 'Finish and grade', 'Grade now');
  await expect(page.locator('.score-total h2')).toHaveText('Passed');

  await page.reload();
  await expect(page.locator('.score-total h2')).toHaveText('Passed', SLOW);
  await page.goto('./#skills');
  await expect(page.locator('[data-skill="resources"]')).toContainText('1 task solved with help');
  await expect(page.locator('.next-step')).toContainText(/first cluster/i);
});

test('a change that interrupts the service earns half its points', async ({ page }) => {
  const student = new Student(page);
  await student.chooseSettings('ko');
  await page.goto('./#task=2-operation-timing-1');
  await expect(page.locator('.lab-title')).toContainText('동작 시간', SLOW);
  await expect(page.locator('.terminal-panel').first()).toBeVisible(SLOW);

  await student.focusTerminal('prod1');
  await student.type('pcs resource update booking-web op monitor interval=5s timeout=30s --wait', 'prod1');
  await student.type('pcs resource restart booking-web', 'prod1');
  await finish(page, '끝내고 채점하기', '지금 채점');

  await expect(page.locator('.exam-result')).toContainText(/5 \/ 10.*일부 완료/);
  await expect(page.locator('.requirement')).toContainText('Pacemaker Explained');
});

test("a student sits their own paper of a class's exam, and the class page verifies it", async ({ page }) => {
  const student = new Student(page);
  await student.open('ko', { lab: 'first-cluster' });
  await page.goto('./#exam&class');
  await page.getByRole('button', { name: '링크 만들기' }).click();
  await expect(page.locator('.drill-actions input')).toHaveValue(/#exam=set-3-\d+-60-0/);

  await page.goto(`./${EXAM_LINK}`);
  await page.getByRole('textbox', { name: '이름' }).fill('김민준');
  await page.getByRole('button', { name: '내 시험 시작' }).click();
  await expect(page.locator('.lab-title')).toContainText('시험', SLOW);
  await student.focusTerminal('busan1');
  await student.type(FIRST_ANSWER, 'busan1');
  // Once the change is in effect, an outage costs nothing.
  await student.type('pcs node standby --all --wait; pcs node unstandby --all', 'busan1');
  await finish(page, '끝내고 채점하기', '지금 채점');
  await expect(page.locator('.score-total')).toContainText('10 /');
  await expect(page.locator('[data-answer="fault"][data-state="unmet"]')).toBeVisible();
  await expect(page.locator('[data-card]').first()).toBeInViewport(SLOW);
  await page.screenshot({ path: test.info().outputPath('exam.png') });

  const { file } = await handIn(page, '김민준');
  await checkResults(page, EXAM_LINK, { 'paper.json': file });
  await expect(rowOf(page, 'paper.json')).toContainText(/10\s*\/\s*\d0/, SLOW);
  await expect(page.locator('.hurdles')).not.toContainText('0 of 0');
});

test('a course takes an exam by its link, and the gradebook shows a second sitting', async ({
  page,
  browser,
}, info) => {
  const server = await startClassServer(info.outputPath('class.json'));
  try {
    await new Student(page).chooseSettings('en');
    await page.goto(server.instructor);
    await show(page, 'Course');
    await button(page, 'New course').click();
    await button(page, 'Add an exam or task (link)…').click();
    await page.getByRole('textbox', { name: 'Link', exact: true }).fill(EXAM_LINK);
    await page.keyboard.press('Enter');
    await expect(page.locator('.composer-day li')).toContainText('Exam');

    await button(page, 'Handout').click();
    await expect(page.locator('.paper')).toHaveText([/Day 1.*Exam.*it differs for each student/s]);
    await button(page, 'Back to the class').click();
    await show(page, 'Gradebook');

    const own = await browser.newPage();
    const student = new Student(own);
    await student.chooseSettings('en');
    await own.goto(server.students);
    await own.getByRole('dialog').getByLabel('Your name').fill('김민준');
    await own.keyboard.press('Enter');
    await own.locator('[data-activity^="lab exam-"]').click();
    await expect(own.getByText('This exam has not opened yet.')).toBeVisible(SLOW);

    await show(page, 'Exams');
    for (const name of ['Open now', 'Approve to sit']) {
      await button(page, name).click();
      await page.getByRole('dialog').locator('[type="submit"]').click();
    }
    await handInBlank(own, 'Begin the exam');
    await expect(own.getByText('You have no attempts left.')).toBeVisible(SLOW);

    await page.getByRole('button', { name: 'Details' }).click();
    await page.getByRole('button', { name: 'Allow a new sitting' }).click();
    await page.getByRole('dialog').last().locator('[type="submit"]').click();
    await handInBlank(own, 'Begin another attempt');

    await page.keyboard.press('Escape');
    await show(page, 'Gradebook');
    await expect(rowOfStudent(page, '김민준').getByTitle(/Sitting 1: 0.*Sitting 2: 0/s)).toBeVisible(SLOW);
    await expect(own.locator('.class-offer')).toBeHidden();
    await own.close();
  } finally {
    await server.kill();
  }
});

async function finish(page: Page, label: string, confirmation: string): Promise<void> {
  await page.getByRole('button', { name: label }).click();
  await page.getByRole('button', { name: confirmation }).click();
  await expect(page.locator('.exam-result')).toBeVisible(SLOW);
}

async function handInBlank(page: Page, begin: string): Promise<void> {
  for (const label of [begin, 'Finish and grade', 'Grade now']) await button(page, label).click();
}

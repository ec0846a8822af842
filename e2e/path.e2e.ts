import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { accessibilityProblems } from './axe';
import { LabColumn } from './lab-column';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const SOLUTION = readFileSync('labs/first-cluster/solution.sh', 'utf8');
const SLOW = { timeout: 90_000 };

test('the next step leads from the first lab to a chapter, a task with its second draw, and a drill', async ({
  page,
}, info) => {
  test.slow();
  const student = new Student(page);
  const step = page.getByRole('group', { name: 'Up next' }).filter({ visible: true });
  const press = (name: string | RegExp) => step.getByRole('button', { name, exact: true }).click(SLOW);
  const row = (kind: string) => page.locator(`.catalogue-row.is-${kind}`).first();

  await student.chooseSettings('en');
  await page.goto('./#catalogue');
  await press(/^Start/);
  for (const { machine, command } of parseScript(SOLUTION)) {
    await student.focusTerminal(machine);
    await student.type(command, machine, SLOW.timeout);
  }
  await student.waitForGoals();
  await page.getByRole('button', { name: 'Test my cluster' }).first().click();

  await press('Start: What Pacemaker does');
  await press('Go to the questions');
  await expect(page.locator('[data-question-id="restart"] :focus')).toHaveCount(1);
  await press('Skip');
  await page.screenshot({ path: info.outputPath('chapter.png') });
  await press('Start: Decide when a failing resource moves');
  await expect(page).not.toHaveURL(/#course/);
  await expect(page.getByText('It must be restarted in place').first()).toBeVisible(SLOW);
  await page.getByRole('button', { name: 'Finish and grade' }).click(SLOW);
  await page.getByRole('button', { name: 'Grade now' }).click();

  await expect(step).toContainText(/Decide when a failing resource moves.*didn’t pass/, SLOW);
  await step.getByRole('link', { name: 'Read the section in “What Pacemaker does”' }).click();
  await expect(page.getByRole('heading', { name: 'Restart or move' })).toBeInViewport(SLOW);
  await page.screenshot({ path: info.outputPath('section.png') });
  await page.goBack();
  await press('Start: Decide when a failing resource moves');
  await expect(page.getByRole('button', { name: 'Finish and grade' })).toBeVisible(SLOW);
  await page.goto('./#home');
  await expect(step).toContainText(/min task.*isn’t finished/, SLOW);

  await press('Skip');
  await press('Skip');
  await press('Undo skip');
  await expect(step).toContainText(/min read.*Reading pcs status/);
  await press('Skip');
  await press('Start: Find and repair a fault: Reading pcs status');
  await expect(page.getByRole('button', { name: 'Give up…' })).toBeVisible(SLOW);
  await expect(page.getByText('There is one cause.').first()).toBeVisible();
  await expect(page.getByText('What to keep')).toHaveCount(0);
  await page.screenshot({ path: info.outputPath('drill.png') });
  await page.getByRole('button', { name: 'Give up…' }).click();
  await page.getByRole('dialog').locator('.primary').click();
  await expect(step).toContainText('split brain', SLOW);

  for (const link of ['#finish', '#skills']) {
    await page.goto(`./${link}`);
    await expect(step).toContainText('split brain');
  }
  await expect(row('drill')).toContainText('Not solved');
  await expect(row('chapter')).toContainText('Skipped');
  await page.locator('[data-skill="resources"] summary').click();
  await page.screenshot({ path: info.outputPath('course.png') });
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a link opens a chapter at its section, in either language', async ({ page }) => {
  await new Student(page).chooseSettings('ko');
  await page.goto('./#course=intro/restart-or-move');

  await expect(page.getByRole('heading', { name: '재시작과 이동' })).toBeInViewport(SLOW);
  await expect(page.getByRole('heading', { name: '클러스터의 구성 요소' })).not.toBeInViewport();
});

test("the first lab's prediction gets an answer", async ({ page }) => {
  const column = new LabColumn(page);
  await new Student(page).open('en', { lab: 'first-cluster' });
  await column.openStep(3);
  await expect(column.step).not.toContainText('Another node takes it over');

  await page.getByRole('textbox', { name: 'Your answer' }).fill('It is gone');
  await page.keyboard.press('Enter');

  await expect(column.step.getByText('Another node takes it over')).toBeVisible();
});

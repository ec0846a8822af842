import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const SOLUTION = readFileSync('labs/first-cluster/solution.sh', 'utf8');
const SLOW = { timeout: 90_000 };

test('the next step leads from the first lab to a chapter, a challenge, a drill and a task', async ({ page }, info) => {
  test.slow();
  const student = new Student(page);
  const step = page.getByRole('group', { name: 'Next step' }).filter({ visible: true });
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
  await expect(page.locator('[data-question] input').first()).toBeFocused();
  await press('Skip');
  await page.screenshot({ path: info.outputPath('chapter.png') });
  await press(/^Start: .*first cluster/i);
  await expect(page.locator('.lab-title')).toBeVisible(SLOW);
  await student.focusTerminal('node1');
  expect(await student.type('pcs status', 'node1', SLOW.timeout)).not.toContain('Online');
  await page.goto('./#home');
  await expect(step).toContainText(/min challenge.*isn’t finished/, SLOW);
  await page.screenshot({ path: info.outputPath('home.png') });

  await press('Skip');
  await press('Skip');
  await press('Undo skip');
  await expect(step).toContainText(/min read.*Reading pcs status/);
  await press('Skip');
  await press('Start: Find and repair a fault');
  await page.getByRole('button', { name: 'Give up…' }).click(SLOW);
  await page.getByRole('dialog').locator('.primary').click();
  await expect(step).toContainText('Resources and groups', SLOW);

  for (const link of ['#finish', '#skills']) {
    await page.goto(`./${link}`);
    await expect(step).toContainText('Resources and groups');
  }
  await expect(row('drill')).toContainText('Not solved');
  await expect(row('chapter')).toContainText('Skipped');
  await page.locator('[data-skill="resources"] summary').click();
  await page.screenshot({ path: info.outputPath('course.png') });
  expect(await accessibilityProblems(page)).toEqual([]);

  await press('Start: Resources and groups');
  await expect(page.locator('.course-text')).toBeVisible(SLOW);
  await press('Skip');
  await press('Start: Add an address in service');
  await expect(page).not.toHaveURL(/#course/);
  await expect(page.getByRole('button', { name: 'Finish and grade' })).toBeVisible(SLOW);
  await expect(page.getByText('A partner will reach').first()).toBeVisible();
});

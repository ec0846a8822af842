import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { checkResults, handIn } from './class';
import { LabColumn } from './lab-column';
import { Student } from './student';

const setting = (value: string) =>
  `sed -i 's/^.*system_id_source = .*/system_id_source = "${value}"/' /etc/lvm/lvm.conf`;

test('the hints name the line with the slip, and their command meets the goal', async ({ page }, testInfo) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const student = new Student(page);
  await student.open('en', { lab: 'lvm' });
  await new LabColumn(page).openStep(1);
  for (const machine of ['node1', 'node3', 'node2']) {
    await student.focusTerminal(machine);
    await student.type(setting(machine === 'node2' ? 'unmae' : 'uname'), machine);
  }

  const goal = page.locator('[data-goal="identity"]');
  const { pane } = new LabColumn(page);
  // The pane is read before the engine can have answered.
  const atOnce = await goal.getByRole('button', { name: 'Hint' }).evaluate(async (button: HTMLElement) => {
    button.click();
    await Promise.resolve();
    return document.querySelector('.help-pane')?.textContent;
  });
  expect(atOnce).toContain('Looking at your work');
  await expect(pane.locator('.hints')).toContainText('lvm systemid');

  await test.step('the search can be cancelled, and the terminal answers meanwhile', async () => {
    await pane.getByRole('button', { name: 'Next hint' }).click();
    await pane.getByRole('button', { name: 'Cancel' }).click();
    await expect(pane.locator('.hints li')).toHaveCount(1);
    await pane.getByRole('button', { name: 'Next hint' }).click();
    await student.focusTerminal('node2');
    expect(await student.type('hostname -s', 'node2')).toContain('node2');
  });

  await expect(pane.locator('[data-student-line] mark')).toContainText('unmae', { timeout: 120_000 });
  await expect(pane.locator('[data-repair]')).toHaveCount(0);
  await pane.getByRole('button', { name: 'Show my line in the terminal' }).click();
  await pane.getByRole('button', { name: 'Next hint' }).click();
  await expect(pane.locator('[data-repair="idea"]')).toBeVisible({ timeout: 120_000 });
  await expect(pane.locator('[data-repair] .command')).toHaveCount(0);
  await pane.getByRole('button', { name: 'Next hint' }).click();
  await expect(pane.locator('[data-repair]')).toContainText('uname', { timeout: 120_000 });
  await page.screenshot({ path: testInfo.outputPath('ladder.png') });
  expect(await accessibilityProblems(page)).toEqual([]);

  await pane.locator('[data-repair]').getByRole('button', { name: 'Type it for me' }).click();
  await page.keyboard.press('Enter');
  await expect(goal).toHaveAttribute('data-verdict', 'met');
});

test('the class page groups open results by their cause', async ({ page }, testInfo) => {
  const student = new Student(page);
  await student.open('en', { lab: 'acl' });
  await student.focusTerminal('node4');
  await student.type('adduser -G haclient cluster-monitr', 'node4');
  const { file } = await handIn(page, 'Student 1');

  await checkResults(page, page.url(), { 'one.json': file });
  const causes = page.getByRole('region', { name: 'Causes' });
  await causes.getByRole('button', { name: 'Find the cause of 1 open result' }).click();
  await expect(causes.getByRole('listitem')).toContainText('1 student: a slip in adduserStudent 1', {
    timeout: 120_000,
  });
  await causes.locator('summary').click();
  await expect(causes.getByRole('article').locator('mark')).toHaveText('cluster-monitr');
  await page.screenshot({ path: testInfo.outputPath('class.png') });
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.getByRole('link', { name: 'Gradebook' }).click();
  await expect(causes).toContainText('a slip in adduser');
});

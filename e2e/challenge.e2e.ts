import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { handIn } from './class';
import { Student } from './student';

test('a link opens challenge mode, which is completed without seeing a command', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const student = new Student(page);
  await student.open('en', { address: './#lab=tie-breaker&mode=challenge' });
  const panel = page.locator('.lab-panel');
  await expect(panel).toContainText('What to do');
  await expect(panel.locator('.command, .attempt-note')).toHaveCount(0);

  await test.step('the text has most of the height, and the current goal is in sight with its reason', async () => {
    await expect(page.locator('[data-goal="option"] .goal-reason')).toBeInViewport({ ratio: 1 });
    const heightOf = (selector: string) => page.locator(selector).evaluate((element) => element.clientHeight);
    const text = await heightOf('#lab-text');
    expect(text / (await heightOf('.work'))).toBeGreaterThan(0.5);
  });

  await student.focusTerminal('node1');
  for (const { command } of parseScript(readFileSync('labs/tie-breaker/solution.sh', 'utf8')))
    await student.type(command, 'node1');
  await page.getByRole('button', { name: 'Test my cluster' }).click();
  await expect(page.locator('.finish')).toContainText('completed this lab as a challenge', { timeout: 60_000 });

  expect(JSON.parse((await handIn(page, 'Kim')).file).mode).toBe('challenge');
  await page.getByRole('tab', { name: 'Lab', exact: true }).click();

  await test.step('after a look at the guided text, only a reset begins a new challenge', async () => {
    page.once('dialog', (dialog) => dialog.accept());
    await student.chooseMode('Guided');
    await student.showWholeText();
    await expect(panel.locator('.command').first()).toBeVisible();
    await student.chooseMode('Challenge');
    await panel.getByRole('button', { name: 'Start the challenge over' }).click();
    await expect(panel.locator('.attempt-note')).toHaveCount(0);
  });
});

test('reading the guided text in a second tab ends the challenge', async ({ page, context }) => {
  const student = new Student(page);
  await student.open('en', { address: './#lab=first-cluster&mode=challenge' });
  await student.focusTerminal('node1');
  await student.type('touch notes', 'node1');
  expect(JSON.parse((await handIn(page, 'Kim')).file).mode).toBe('challenge');

  const second = await context.newPage();
  await second.goto('./#lab=first-cluster&mode=guided');
  await new Student(second).workHere();
  await expect(second.locator('.lab-panel .command').first()).toBeVisible();
  await second.close();

  await student.workHere();
  expect(JSON.parse((await handIn(page, 'Mina Kim')).file).mode).toBe('guided');
});

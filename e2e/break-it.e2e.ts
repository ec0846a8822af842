import { expect, test } from '@playwright/test';
import { checkResults, handIn, rowOf } from './class';
import { LabColumn } from './lab-column';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, locale: 'en-US', contextOptions: { reducedMotion: 'reduce' } });

test('a student breaks a cluster by stepping, repairs it and hands the result in', async ({ page }) => {
  test.slow();
  const student = new Student(page);
  const power = async (action: string) => {
    await page.getByRole('button', { name: 'Power of node1' }).click();
    await page.getByRole('menuitem', { name: action }).click();
  };
  const pause = page.getByRole('button', { name: 'Pause' });
  await student.open('en', { lab: 'break-reboot' });
  const link = page.url();
  await new LabColumn(page).openStep(1);

  await pause.click();
  await power('Reboot');
  await expect(page.locator('[data-goal="broken"]').first()).toContainText('The cluster survives', { timeout: 60_000 });
  await expect(async () => {
    await page.keyboard.press('Alt+.');
    await expect(page.locator('.card[data-machine="node1"]')).toHaveAttribute('data-state', /^(booting|running)$/, {
      timeout: 2000,
    });
  }).toPass({ intervals: [0] });
  await power('Cut the power');
  await pause.click();
  await student.focusTerminal('node2');
  expect(await student.type('sleep 40; pcs resource', 'node2')).toContain('LOCKED');
  await expect.poll(() => student.verdict('broken'), { timeout: 60_000 }).toBe('met');

  await expect(page.locator('.puzzle-win')).toContainText('shutdown-lock');
  await page.getByRole('button', { name: 'Replay how it broke' }).click();
  await expect(page.locator('.playback-bar')).toContainText(/node1 loses power.*stays down/);
  await page.getByRole('button', { name: 'Back to my cluster' }).click();

  await power('Power on');
  await student.focusTerminal('node2');
  await student.type('sleep 60; pcs property set shutdown-lock=false', 'node2');
  await student.waitForGoals();
  await page.getByRole('button', { name: 'Test my cluster' }).click();
  await expect(page.locator('.exam-result')).toHaveAttribute('data-exam', 'passed', { timeout: 120_000 });

  const { file } = await handIn(page, 'Kim');
  await checkResults(page, link, { 'kim.json': file });
  await expect(rowOf(page, 'kim.json')).toHaveText(/Complete\D*4 \/ 4/);
});

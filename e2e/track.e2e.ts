import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, locale: 'en-US', contextOptions: { reducedMotion: 'reduce' } });

test('a newcomer finds the track, and it moves on when a lab is done', async ({ page }) => {
  const student = new Student(page);
  const next = page.locator('.catalogue-row[aria-current]');
  await page.goto('./');
  await page.getByRole('link', { name: 'Course' }).click();
  await page.getByRole('link', { name: /split brain and fencing/i }).click();
  await expect(page.locator('.catalogue-progress')).toHaveText(/^0 of \d+ labs/);
  expect(await accessibilityProblems(page)).toEqual([]);

  await next.click();
  await student.focusTerminal('node1');
  for (const line of readFileSync('labs/fence-race/solution.sh', 'utf8').trim().split('\n'))
    await student.type(line.replace('node1# ', ''), 'node1');
  await student.waitForGoals();
  await page.getByRole('button', { name: 'Test my cluster' }).click();
  await expect(page.locator('.exam-result[data-exam="passed"]')).toBeVisible({ timeout: 60_000 });

  await page.goBack();
  await expect(page.locator('.catalogue-progress')).toHaveText(/^1 of \d+ labs/);
  await expect(next).toHaveAttribute('href', '#lab=broken-fence');
});

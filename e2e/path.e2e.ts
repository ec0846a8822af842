import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

test('a unit ends in a ticket, whose result shows on the course page and at its end', async ({ page }, info) => {
  await new Student(page).chooseSettings('en');
  await page.goto('./#catalogue');
  const unit = page.locator('details[open]');
  const ticket = unit.getByRole('button', { name: /^Ticket/ });
  await expect(unit).toContainText('Cluster basics You are here');
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.screenshot({ path: info.outputPath('course.png') });

  await ticket.press('Enter');
  await page.getByRole('button', { name: 'Give up…' }).click({ timeout: 90_000 });
  await page.getByRole('dialog').locator('.primary').click();
  await page.getByRole('button', { name: 'Continue the course' }).click({ timeout: 90_000 });
  await expect(ticket).toContainText('Not solved');

  await page.goto('./#finish');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('The end of the course lies ahead');
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.screenshot({ path: info.outputPath('finish.png') });
});

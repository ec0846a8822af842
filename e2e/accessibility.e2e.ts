import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { LabColumn } from './lab-column';
import { Student } from './student';

for (const theme of ['light', 'dark'] as const) {
  test(`axe finds nothing serious on the ${theme} page`, async ({ page }) => {
    const student = new Student(page);
    await student.open(theme === 'light' ? 'ko' : 'en', { theme });
    await new LabColumn(page).openStep(1);
    await expect(page.locator('[data-goal]').first()).toBeVisible();
    expect(await accessibilityProblems(page)).toEqual([]);
    await student.showDetails();
    await page.locator('.topology-head .list-toggle').click();
    await page.locator('[data-goal] .quiet-button').first().click();
    await expect(page.locator('.hints').first()).toBeVisible();
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.keyboard.press('Control+F6');
    await page.keyboard.press('Control+k');
    await expect(page.getByRole('combobox')).toBeFocused();
    expect(await accessibilityProblems(page)).toEqual([]);
  });
}

test('axe finds nothing serious on a small screen', async ({ page }) => {
  await page.setViewportSize({ width: 420, height: 860 });
  await new Student(page).open('ko');
  expect(await accessibilityProblems(page)).toEqual([]);
});

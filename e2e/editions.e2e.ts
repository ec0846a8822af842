import { writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { drop } from './drop';

test.use({ locale: 'en-US' });

const editionSwitch = (page: Page) => page.getByRole('combobox', { name: 'Lecture slides' });
const exerciseIndex = (page: Page) => page.getByText('The labs of the 2025 edition');

test('a link chooses the edition once, and a later choice outlasts a reload', async ({ page }) => {
  await page.goto('./#catalogue&edition=2025');
  await expect(editionSwitch(page)).toHaveValue('2025');
  await expect(exerciseIndex(page)).toBeVisible();

  await page.goto('./#catalogue&edition=1999');
  await expect(page).toHaveURL(/#catalogue$/);
  await page.reload();
  await expect(editionSwitch(page)).toHaveValue('2025');

  await editionSwitch(page).selectOption('2023');
  await page.reload();
  await expect(editionSwitch(page)).toHaveValue('2023');
  await expect(exerciseIndex(page)).toBeHidden();
});

test("a class's course file chooses the edition", async ({ page }) => {
  const course = test.info().outputPath('course.yaml');
  writeFileSync(course, 'title: Autumn\nslides: 2025\ndays:\n  - activities:\n      - lab: tomcat\n');
  await page.goto('./#catalogue');
  await expect(editionSwitch(page)).toHaveValue('2023');

  await drop(page, course);
  await expect(page.locator('[data-activity="lab tomcat"]')).toBeVisible();

  await page.goto('./#catalogue');
  await page.getByRole('button', { name: 'All built-in chapters and labs' }).click();
  await expect(editionSwitch(page)).toHaveValue('2025');
});

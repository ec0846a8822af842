import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Instructor } from './instructor';
import { Student } from './student';

test('the manual has an address, which survives a reload, and Back returns to the open lab', async ({ page }) => {
  const student = new Student(page);
  const title = page.getByRole('heading', { level: 1 });
  await student.open('en', { address: './#lab=first-cluster' });
  await student.focusTerminal('node1');
  await student.type('touch my-work', 'node1');

  await page.locator('.palette-button').click();
  await page.getByRole('dialog').getByRole('combobox').fill('how do I submit my homework');
  await page.getByRole('option', { name: /^Handing in/ }).click();
  await expect(title).toHaveText('Handing in your work');
  await expect(title).toBeFocused();

  await page.getByRole('navigation', { name: 'Contents' }).getByRole('link', { name: 'Saving', exact: true }).click();
  await expect(page).toHaveURL(/#manual=students\/saving$/);
  await page.reload();
  await expect(title).toHaveText('Saving');
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.goBack();
  await expect(title).toHaveText('Handing in your work');
  await page.goBack();
  await student.focusTerminal('node1');
  expect(await student.type('ls', 'node1')).toContain('my-work');
});

test('a shared link opens its section, and one to no page says so', async ({ page }) => {
  await new Student(page).chooseSettings('en');

  await page.goto('./#manual=reference/grading&section=locks');
  await expect(page.getByRole('heading', { name: 'Locks', exact: true })).toBeInViewport();

  await page.goto('./#manual=instructors/lbs');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('The manual has no such page');
});

test('in the studio, the draft stays open behind the manual, also after a reload', async ({ page }) => {
  const instructor = new Instructor(page);
  await instructor.startDraft();
  await expect(page).toHaveURL(/#draft=/);
  const draft = page.url();

  await instructor.button('Manual').click();
  await page.getByRole('navigation', { name: 'Contents' }).getByRole('link', { name: 'Writing labs' }).click();
  await expect(page).toHaveURL(`${draft}&manual=instructors/labs`);
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Writing labs', level: 1 })).toBeFocused();

  await instructor.button('Close the manual').click();
  await expect(page).toHaveURL(draft);
  await expect(instructor.editor).toContainText('id:');
});

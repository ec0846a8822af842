import { expect, type Page, test } from '@playwright/test';
import { accessibilityProblems } from './axe';

test.use({ viewport: { width: 1366, height: 768 }, locale: 'en-US', contextOptions: { reducedMotion: 'reduce' } });

const places = (page: Page) => page.getByRole('navigation', { name: 'Main menu' });

/** The links of release 1.1.0, with the place and a text of what each leads to. */
const OLD_LINKS = [
  ['#catalogue', 'Course', 'Glossary'],
  ['#skills', 'Course', 'Save all my work'],
  ['#finish', 'Course', 'Save all my work'],
  ['#session', 'Course', /question/i],
  ['#track', 'Course', 'Why clusters fence'],
  ['#practice', 'Practice', 'Start a task'],
  ['#task', 'Practice', 'Tune an operation'],
  ['#drill', 'Practice', 'Start a drill'],
  ['#exam', 'Practice', 'Start the exam'],
  ['#machines', 'Sandbox', 'New sandbox'],
  ['#incident', 'Sandbox', 'Open an incident'],
  ['#practice&class', 'Sandbox', 'Classroom checkpoints'],
  ['#drill&class', 'Practice', 'Make a link'],
] as const;

test('old links lead to their place', async ({ page }) => {
  for (const [link, place, text] of OLD_LINKS) {
    await page.goto(`./${link}`);

    await expect(page.getByRole('main'), link).toContainText(text);
    await expect(places(page).locator('[aria-current]'), link).toHaveText(place);
  }
});

test('all kinds of practice are in sight, and the longest exam opens with the same navigation', async ({ page }) => {
  await page.goto('./#practice');
  for (const name of [/^Tasks/, /^Drills/, /^Exams/]) {
    await expect(page.getByRole('link', { name })).toBeInViewport({ ratio: 1 });
    await page.getByRole('link', { name }).click();
    await expect(page.locator('.practice-start .primary')).toBeInViewport({ ratio: 1 });
  }
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.getByRole('radio', { name: '180 min' }).check();
  await page.getByRole('button', { name: 'Start the exam' }).click();
  await expect(page.locator('.lab-title')).toContainText('Mock exam');
  await expect(places(page).getByRole('link')).toHaveText(['Course', 'Practice', 'Sandbox']);

  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Sandbox' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Sandbox');
});

test('the search finds a page by its former name', async ({ page }) => {
  await page.goto('./#sandbox');
  await page.locator('.palette-button').click();
  await page.getByRole('dialog').getByRole('combobox').fill('mock exam');
  await page.getByRole('option', { name: /^Exams/ }).click();

  await expect(page).toHaveURL(/#exam$/);
});

test('the search answers a question from the manual, and finds a slide by its number', async ({ page }) => {
  const choose = async (query: string, name: RegExp) => {
    await page.locator('.palette-button').click();
    await page.getByRole('dialog').getByRole('combobox').fill(query);
    await page.getByRole('option', { name }).click();
  };

  await page.goto('./#sandbox');
  await choose('how do I submit my homework', /^Handing in/);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Handing in your work');

  await choose('slide 254', /^Errata/);
  await expect(page.getByText('Errata listed for page 254: 2')).toBeVisible();
});

import type { Browser, Locator, Page } from '@playwright/test';

const TIMEOUT_MS = 120_000;

export async function newReader(browser: Browser): Promise<Page> {
  // The download for offline use is no part of reading.
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en', serviceWorkers: 'block' });
  page.setDefaultTimeout(TIMEOUT_MS);
  return page;
}

/** Opens a chapter, and gives its figures. */
export async function openChapter(page: Page, url: string, chapter: string): Promise<Locator> {
  const title = await page.title();
  await page.goto(`${url}#course=${chapter}`);
  await page.waitForFunction((before) => document.title !== before, title);
  await page.locator('.course-summary').waitFor();

  return page.locator('[data-figure]');
}

/** Waits until a figure in sight shows the run of its setting. */
const untilShown = (figure: Locator) =>
  figure.and(figure.page().locator('[data-in-sight=true][aria-busy=false]')).waitFor();

export async function lookAt(figure: Locator): Promise<void> {
  await figure.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  await untilShown(figure);
}

/** Focuses a figure's knob, and gives the key that leads to a neighbouring setting. */
export async function holdKnob(figure: Locator): Promise<string> {
  const knob = figure
    .locator('input:checked, input[type=range][aria-labelledby], [role=slider]:not([aria-label=Time])')
    .first();
  await knob.focus();

  const isAtMaximum = await knob.evaluate(({ value, max }: HTMLInputElement) => value === max);
  return isAtMaximum ? 'ArrowLeft' : 'ArrowRight';
}

/** Scrolls to a figure and turns its knob, which sets it playing. */
export async function playWith(figure: Locator): Promise<void> {
  await lookAt(figure);

  // The knob is locked while a prediction is asked for.
  const skip = figure
    .locator('xpath=ancestor::*[@data-question-id]')
    .getByRole('button', { name: 'Skip', exact: true });
  if (await skip.isVisible()) await skip.click();

  await lookAt(figure);
  await figure.page().keyboard.press(await holdKnob(figure));
  await untilShown(figure);
}

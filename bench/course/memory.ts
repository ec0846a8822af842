import type { Browser } from '@playwright/test';
import { collectGarbage } from './heaps';
import { newReader, openChapter, playWith } from './reader';

const CHAPTERS_READ = 20;

/** Reads the course from its start in one tab, and plays with every figure. */
export async function memoryWhileReading(browser: Browser, url: string) {
  const page = await newReader(browser);
  await page.goto(`${url}#catalogue`);

  const links = page.locator('.catalogue-row[href^="#course="]');
  await links.first().waitFor({ state: 'attached' });
  const chapters = await links.evaluateAll((all) => all.map((link) => link.getAttribute('href')?.split('=')[1] ?? ''));
  if (chapters.length < CHAPTERS_READ) throw new Error(`the course page lists only ${chapters.length} chapters`);

  const read = async (ids: readonly string[]) => {
    for (const id of ids) {
      const figures = await openChapter(page, url, id);
      for (const figure of await figures.all()) await playWith(figure);
    }
    return collectGarbage(browser, page);
  };
  const afterTwo = await read(chapters.slice(0, 2));
  const inTwentieth = await read(chapters.slice(2, CHAPTERS_READ));
  // A chapter with a figure has a worker while it is open, so only the same chapter shows what has built up.
  const afterTwenty = await read(chapters.slice(1, 2));

  await page.close();
  return { afterTwo, inTwentieth, afterTwenty };
}

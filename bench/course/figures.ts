import type { Browser, Page } from '@playwright/test';
import { CPU_SLOWDOWN } from '../page/load-time';
import { watchedMs } from '../page/watched';
import { holdKnob, lookAt, newReader, openChapter, playWith } from './reader';

/** A pair that races to fence, a timeout, and a cut through the votes. */
const CHAPTERS = ['stonith', 'token', 'quorum'];
/** A reader takes at least this long over a figure's question, before touching its knob. */
const LOOK_MS = 5_000;
/** For a run that was begun in sight to end, and for the browser to finish compiling. */
const SETTLE_MS = 10_000;
const IDLE_MS = 20_000;

/** Runs in the page. From the next key until the frame with the new setting's run is painted. */
function watchTurn(figure: Element): void {
  const turnMs = new Promise((resolve) => {
    const wait = (pressed: number) =>
      requestAnimationFrame(() => {
        if (figure.matches('[aria-busy=true], :has([data-stale=true])')) wait(pressed);
        else setTimeout(() => resolve(performance.now() - pressed));
      });
    addEventListener('keydown', ({ timeStamp }) => wait(timeStamp), { once: true, capture: true });
  });
  Object.assign(window, { turnMs });
}

/** For the first figure of a few chapters, on the slow processor that a lab's prompt is timed with. */
export async function neighbourTimes(browser: Browser, url: string) {
  const times: { chapter: string; ms: number }[] = [];

  for (const chapter of CHAPTERS) {
    const page = await newReader(browser);
    const figure = (await openChapter(page, url, chapter)).first();
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });

    await lookAt(figure);
    await page.waitForTimeout(LOOK_MS);

    const key = await holdKnob(figure);
    await figure.evaluate(watchTurn);
    await page.keyboard.press(key);
    times.push({ chapter, ms: await watchedMs(page, 'turnMs') });

    await page.close();
  }
  return times;
}

/** Workers are threads of their page's process. */
async function pagesProcessorMs(browser: Browser): Promise<number> {
  const devtools = await browser.newBrowserCDPSession();
  const { processInfo } = await devtools.send('SystemInfo.getProcessInfo');
  await devtools.detach();

  return processInfo.reduce((sum, { type, cpuTime }) => sum + (type === 'renderer' ? 1000 * cpuTime : 0), 0);
}

/** Runs in the page. */
function countChanges(ms: number): Promise<number> {
  let changes = 0;
  const observer = new MutationObserver((records) => {
    changes += records.length;
  });
  for (const figure of document.querySelectorAll('[data-figure]'))
    observer.observe(figure, { subtree: true, childList: true, attributes: true, characterData: true });

  return new Promise((resolve) => setTimeout(() => resolve(changes), ms));
}

async function loadDuring(browser: Browser, page: Page) {
  const before = await pagesProcessorMs(browser);
  const changes = await page.evaluate(countChanges, IDLE_MS);
  return { changes, percent: (100 * ((await pagesProcessorMs(browser)) - before)) / IDLE_MS };
}

/** The browser collects a page's garbage once, when it has come to rest. That falls into the first period. */
async function loadOf(browser: Browser, page: Page) {
  await page.waitForTimeout(SETTLE_MS);

  const first = await loadDuring(browser, page);
  const later = await loadDuring(browser, page);
  return { changes: first.changes + later.changes, percentAtFirst: first.percent, percent: later.percent };
}

/** What a page does after its figures were left playing and scrolled out of sight, and then in the glossary. */
export async function idleLoad(browser: Browser, url: string) {
  const page = await newReader(browser);
  const figures = await openChapter(page, url, 'stonith');

  for (const figure of await figures.all()) await playWith(figure);
  await page.locator('.course-pages').scrollIntoViewIfNeeded();
  await page.waitForFunction(() => document.querySelector('[data-in-sight=true]') === null);
  const chapter = await loadOf(browser, page);

  await page.goto(`${url}#course=glossary`);
  const glossary = await loadOf(browser, page);

  await page.close();
  return { chapter, glossary };
}

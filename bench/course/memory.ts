import type { Browser, CDPSession, Page } from '@playwright/test';
import { newReader, openChapter, playWith } from './reader';

const CHAPTERS_READ = 20;

interface HeapUsage {
  readonly usedSize: number;
  /** The DOM. */
  readonly embedderHeapUsedSize?: number;
  /** Array buffers and the sources of scripts. */
  readonly backingStorageSize?: number;
}

/** Playwright has no session for a worker, so its messages are passed through the browser's. */
async function ask<Result>(devtools: CDPSession, sessionId: string, method: string): Promise<Result> {
  const answer = new Promise<Result>((resolve) => {
    const receive = ({ message }: { message: string }) => {
      const { id, result } = JSON.parse(message);
      // Events have no id.
      if (id === undefined) return;

      devtools.off('Target.receivedMessageFromTarget', receive);
      resolve(result);
    };
    devtools.on('Target.receivedMessageFromTarget', receive);
  });
  await devtools.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) });

  return answer;
}

/** What the page and its workers hold after a garbage collection. */
async function megabytesOf(browser: Browser, page: Page): Promise<number> {
  const devtools = await browser.newBrowserCDPSession();
  const { targetInfos } = await devtools.send('Target.getTargets');
  const targets = targetInfos.filter(({ type }) => type === 'page' || type === 'worker');
  if (targets.length <= page.workers().length) throw new Error('the browser did not list every worker');

  let bytes = 0;
  for (const { targetId } of targets) {
    const { sessionId } = await devtools.send('Target.attachToTarget', { targetId });
    await ask(devtools, sessionId, 'HeapProfiler.collectGarbage');

    const usage = await ask<HeapUsage>(devtools, sessionId, 'Runtime.getHeapUsage');
    bytes += usage.usedSize + (usage.embedderHeapUsedSize ?? 0) + (usage.backingStorageSize ?? 0);
  }

  await devtools.detach();
  return bytes / 1e6;
}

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
    return megabytesOf(browser, page);
  };
  const afterTwo = await read(chapters.slice(0, 2));
  const inTwentieth = await read(chapters.slice(2, CHAPTERS_READ));
  // A chapter with a figure has a worker while it is open, so only the same chapter shows what has built up.
  const afterTwenty = await read(chapters.slice(1, 2));

  await page.close();
  return { afterTwo, inTwentieth, afterTwenty };
}

import type { Browser, Page } from '@playwright/test';

/** From the cut until the service runs again, at normal speed. */
const FAILOVER_MS = 12_000;
const SETTLE_MS = 2_000;
const WATCH_MS = 2_000;

/** How often the topology changes in a while, with its running animations. */
async function changesOf(page: Page): Promise<number> {
  await page.waitForTimeout(SETTLE_MS);
  return page.locator('.drawing').evaluate(async (drawing, ms) => {
    let changes = drawing.getAnimations({ subtree: true }).length;
    const observer = new MutationObserver(() => changes++);
    observer.observe(drawing, { subtree: true, childList: true, attributes: true, characterData: true });
    await new Promise((resolve) => setTimeout(resolve, ms));
    observer.disconnect();
    return changes;
  }, WATCH_MS);
}

/** 1.2.0 has no switch, and always draws the details. */
async function toggleDetails(page: Page): Promise<void> {
  const toggle = page.locator('.details-switch');
  if (await toggle.isVisible()) await toggle.click();
}

async function beginFailover(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en' });
  await page.goto(`${url}#cluster=trio`);
  await page.getByText('The cluster is healthy').first().waitFor();
  // The details have the links.
  await toggleDetails(page);
  await page.waitForTimeout(3_000);
  for (const peer of ['node2', 'node3'])
    await page.getByRole('button', { name: `Cut the link node1 – ${peer}` }).press('Enter');
  await page.locator('.countdown').first().waitFor();
  return page;
}

/** A headless browser never hides a page, so the page is told that it is hidden. Its animation frames go on. */
export async function hiddenChanges(browser: Browser, url: string): Promise<number> {
  const page = await beginFailover(browser, url);
  await page.evaluate(() => {
    Object.defineProperties(document, { hidden: { value: true }, visibilityState: { value: 'hidden' } });
    document.dispatchEvent(new Event('visibilitychange'));
  });
  const changes = await changesOf(page);
  await page.close();
  return changes;
}

/** The mean interval between frames, over the time that a failover takes. */
export function meanFrameMs(page: Page): Promise<number> {
  return page.evaluate(async (ms) => {
    const began = await new Promise(requestAnimationFrame);
    for (let frames = 1; ; frames++) {
      const elapsed = (await new Promise(requestAnimationFrame)) - began;
      if (elapsed >= ms) return elapsed / frames;
    }
  }, FAILOVER_MS);
}

/** The mean interval between the frames of a failover in ms, and the number of changes to the paused topology. */
export async function failoverFrames(browser: Browser, url: string, level: 'overview' | 'details') {
  const page = await beginFailover(browser, url);
  if (level === 'overview') await toggleDetails(page);

  const pause = page.getByRole('button', { name: 'Pause' }).first();
  await pause.click();
  const pausedChanges = await changesOf(page);
  await pause.click();
  const frameMs = await meanFrameMs(page);
  await page.locator('.client', { hasText: /node[23] answers/ }).waitFor();
  await page.close();
  return { frameMs, pausedChanges };
}

/** The same for a service on a shared disk whose node crashes, in the picture that the page opens with. */
export async function storageFailoverFrameMs(browser: Browser, url: string): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en' });
  await page.goto(`${url}#cluster=san`);
  await page.getByText('The cluster is healthy').first().waitFor();
  await page.locator('.client', { hasText: /node1 answers/ }).waitFor();
  await page.waitForTimeout(3_000);

  await page.locator('.terminal-panel[data-machine="node1"] .xterm-helper-textarea').focus();
  await page.keyboard.type('echo c > /proc/sysrq-trigger\n');
  const frameMs = await meanFrameMs(page);

  await page.locator('.client', { hasText: /node[23] answers/ }).waitFor();
  await page.close();
  return frameMs;
}

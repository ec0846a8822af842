import type { Browser } from '@playwright/test';

/** From the cut until the service runs again, at normal speed. */
const FAILOVER_MS = 12_000;
const PAUSED_MS = 2_000;

/** The intervals between the frames of a failover in ms, and the number of changes to the paused topology. */
export async function failoverFrames(browser: Browser, url: string) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en' });
  await page.goto(`${url}#cluster=trio`);
  await page.getByText('The cluster is healthy').first().waitFor();
  await page.waitForTimeout(3_000);
  for (const peer of ['node2', 'node3'])
    await page.getByRole('button', { name: `Cut the link node1 – ${peer}` }).press('Enter');
  const pause = page.getByRole('button', { name: 'Pause' }).first();
  await page.locator('.countdown').first().waitFor();
  await pause.click();
  await page.waitForTimeout(PAUSED_MS);
  const pausedChanges = await page.locator('.drawing').evaluate(async (drawing, ms) => {
    let changes = drawing.getAnimations({ subtree: true }).length;
    const observer = new MutationObserver(() => changes++);
    observer.observe(drawing, { subtree: true, childList: true, attributes: true, characterData: true });
    await new Promise((resolve) => setTimeout(resolve, ms));
    observer.disconnect();
    return changes;
  }, PAUSED_MS);
  await pause.click();
  const intervals = await page.evaluate(async (ms) => {
    const found: number[] = [];
    const began = await new Promise(requestAnimationFrame);
    for (let last = began; last < began + ms; ) {
      const now = await new Promise(requestAnimationFrame);
      found.push(now - last);
      last = now;
    }
    return found;
  }, FAILOVER_MS);
  await page.locator('.client', { hasText: /node[23] answers/ }).waitFor();
  await page.close();
  return { intervals, pausedChanges };
}

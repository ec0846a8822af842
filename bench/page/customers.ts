import type { Browser, Page } from '@playwright/test';
import { timeCommands } from './enter-to-paint';
import { meanFrameMs } from './failover-frames';
import { median } from './median';

/** Its cluster begins without customers. The Sandbox's has them, and still draws their orders once they are stopped. */
const CHAPTER = 'drbd-cluster';
const COMMANDS = 50;
/** Orders arrive and are drawn meanwhile, and the browser finishes compiling. */
const WARM_UP_MS = 8_000;

async function openCluster(browser: Browser, url: string, hasCustomers: boolean): Promise<Page> {
  // The download for offline use would slow both runs, and so hide their difference.
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en', serviceWorkers: 'block' });
  await page.goto(`${url}#course=${CHAPTER}`);
  await page.locator('.command button').first().click();
  await page.locator('.xterm-rows', { hasText: /# \w/ }).waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.site-workspace').click();

  await page.locator('.topology-head.tone-good').waitFor();
  if (hasCustomers) {
    await page.locator('.top-bar .palette-button').click();
    await page.getByRole('dialog').getByRole('combobox').fill('Start customers');
    await page.getByRole('option', { name: 'Start customers' }).first().click();
  }
  await page.waitForTimeout(WARM_UP_MS);

  const disk = page.getByRole('region', { name: 'Orders' }).locator('[data-order]').first();
  await disk.waitFor({ state: hasCustomers ? 'visible' : 'detached' });
  return page;
}

/** In a DRBD cluster: the median time from Enter until `pcs status` is painted, and the mean frame after a cut, in ms. */
export async function customerLoad(browser: Browser, url: string, hasCustomers: boolean) {
  const page = await openCluster(browser, url, hasCustomers);
  const enterMs = median(await timeCommands(page, 'node1', 'pcs status', COMMANDS));

  await page.getByRole('button', { name: 'Cut the link node1 – node2' }).first().press('Enter');
  const frameMs = await meanFrameMs(page);

  await page.close();
  return { enterMs, frameMs };
}

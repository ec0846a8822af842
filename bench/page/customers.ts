import type { Browser, Page } from '@playwright/test';
import { timeCommands } from './enter-to-paint';
import { meanFrameMs } from './failover-frames';
import { median } from './median';

const COMMANDS = 50;
/** Orders arrive and are drawn meanwhile, and the browser finishes compiling. */
const WARM_UP_MS = 8_000;

async function openCluster(browser: Browser, url: string, hasCustomers: boolean): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en' });
  await page.goto(`${url}#cluster=drbd`);

  const stop = page.getByRole('button', { name: 'Stop customers' });
  await stop.waitFor();
  if (!hasCustomers) await stop.click();

  await page.getByText('The cluster is healthy').first().waitFor();
  await page.waitForTimeout(WARM_UP_MS);
  return page;
}

/** In the DRBD cluster: the median time from Enter until `pcs status` is painted, and the mean frame after a cut, in ms. */
export async function customerLoad(browser: Browser, url: string, hasCustomers: boolean) {
  const page = await openCluster(browser, url, hasCustomers);
  const enterMs = median(await timeCommands(page, 'node1', 'pcs status', COMMANDS));

  await page.getByRole('button', { name: 'Cut the link node1 – node2' }).first().press('Enter');
  const frameMs = await meanFrameMs(page);

  await page.close();
  return { enterMs, frameMs };
}

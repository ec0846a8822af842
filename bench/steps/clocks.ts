import type { Browser } from '@playwright/test';
import { median } from '../page/median';

export interface Times {
  readonly ms: number;
  /** Of all the browser's processes. Other programs on the machine hardly change it. */
  readonly processorMs: number;
}

/** `wait` gives its own duration, as the page has measured it. */
export async function timed(browser: Browser, wait: () => Promise<number>): Promise<Times> {
  const devtools = await browser.newBrowserCDPSession();
  const used = async () => {
    const { processInfo } = await devtools.send('SystemInfo.getProcessInfo');
    return new Map(processInfo.map(({ id, cpuTime }) => [id, cpuTime]));
  };

  const before = await used();
  const ms = await wait();
  const seconds = [...(await used())].reduce((sum, [id, time]) => sum + time - (before.get(id) ?? 0), 0);
  await devtools.detach();
  return { ms: Math.round(ms), processorMs: Math.round(seconds * 1000) };
}

export const medianOf = (times: readonly Times[]): Times => ({
  ms: median(times.map(({ ms }) => ms)),
  processorMs: median(times.map(({ processorMs }) => processorMs)),
});

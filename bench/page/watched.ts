import { setTimeout } from 'node:timers/promises';
import type { Page } from '@playwright/test';

const PATIENCE_MS = 30_000;

/** The time that a watcher in the page promised as `window[name]`. Playwright itself would wait for it for ever. */
export function watchedMs(page: Page, name: string): Promise<number> {
  const watched = page.evaluate((key) => Reflect.get(window, key) as Promise<number>, name);

  const givenUp = setTimeout(PATIENCE_MS, undefined, { ref: false }).then(() => {
    throw new Error(`The page did not answer within ${PATIENCE_MS / 1000} s (${name}).`);
  });

  return Promise.race([watched, givenUp]);
}

import type { Browser, Page } from '@playwright/test';
import { Student } from '../../e2e/student';

const TIMEOUT_MS = 120_000;

export interface Comparison {
  readonly browser: Browser;
  /** The built checkout of the last release. */
  readonly baseline: string;
  /** Whether to measure only a sample. The limits are the same. */
  readonly isShort: boolean;
  /** The labs, clusters or chapters that `--only` names. */
  readonly only?: readonly string[];
}

/** Uses a page in a new English profile. Motion is reduced, since a playback competes with what is measured. */
export async function inNewProfile<R>(browser: Browser, use: (page: Page) => Promise<R>): Promise<R> {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    reducedMotion: 'reduce',
    // The offline copy would be downloaded during every measurement.
    serviceWorkers: 'block',
  });
  context.setDefaultTimeout(TIMEOUT_MS);
  try {
    const page = await context.newPage();
    await new Student(page).chooseSettings('en');
    return await use(page);
  } finally {
    await context.close();
  }
}

/** Waits until a terminal shows a prompt, which none does while a world is set up. Gives the ms since the navigation. */
export async function untilPrompt(page: Page): Promise<number> {
  const reached = await page.waitForFunction(
    () => {
      const screens = [...document.querySelectorAll('.xterm-rows')].filter((rows) => rows.checkVisibility());
      return screens.some(({ textContent }) => /[#$]\s*$|\]# /.test(textContent)) && performance.now();
    },
    null,
    { polling: 20 },
  );
  return (await reached.jsonValue()) as number;
}

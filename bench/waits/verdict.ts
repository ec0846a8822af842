/** From pressing *Test my cluster* to its first tile and its verdict, in the course's exercises. Each release tests its own solution. */

import { execFile } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import type { Browser, Page } from '@playwright/test';
import type { Figure } from '../../src/cli/bench/figure';
import { labIds } from '../../tools/lab-ids';
import { AS_QUICK, compared } from '../last-release';
import { timeCommands } from '../page/enter-to-paint';
import { median } from '../page/median';
import { serve } from '../page/site';
import { type Comparison, inNewProfile, untilPrompt } from './wait';

const READING_MS = 30_000;
/** Long enough for the test to begin in the background. */
const PAUSE_MS = 3_000;
/** Few enough to be typed while it runs. */
const COMMANDS = 20;
/** In the slowest labs, the first tile should take at most this share of the time that the last release took for its verdict. */
const FIRST_TILE_SHARE = 0.5;
const SLOWEST_LABS = 3;
/** A light test, one with shared storage, and the longest. */
const SHORT_LABS = ['pcs-lab', 'nfs-vdo', 'wordpress'];

interface Solved {
  readonly url: string;
  readonly lab: string;
  readonly world: string;
}

/** The saved world of each lab's solution in a checkout. */
async function solve(checkout: string, labs: readonly string[]): Promise<string[]> {
  const folder = mkdtempSync(resolve(checkout, 'bench/solve-'));
  try {
    const script = join(folder, 'solve.ts');
    copyFileSync('bench/waits/solve.ts', script);
    await promisify(execFile)(process.execPath, ['tools/run.mjs', script, folder, ...labs], { cwd: checkout });
    return labs.map((lab) => readFileSync(join(folder, `${lab}.json`), 'utf8'));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs in the page. */
function storeWorld(world: string): Promise<unknown> {
  return new Promise((done, fail) => {
    const opening = indexedDB.open('quorate', 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore('worlds').put(world, 'current');
    opening.onsuccess = () => done(opening.result.close());
    opening.onerror = () => fail(opening.error);
  });
}

export const testButton = (page: Page) => page.getByRole('button', { name: 'Test my cluster' });

/** Opens a solved lab as saved work, and uses the page as soon as its goals are met. */
function whenSolved<R>(browser: Browser, { url, lab, world }: Solved, use: (page: Page) => Promise<R>): Promise<R> {
  return inNewProfile(browser, async (page) => {
    await page.goto(new URL('favicon.svg', url).href);
    await page.evaluate(storeWorld, world);
    await page.goto(`${url}#lab=${lab}`);
    await untilPrompt(page);
    // Before the last step, the button is a quiet one, which appears when the goals are met.
    await testButton(page).and(page.locator('.primary, .quiet-button')).waitFor();
    return use(page);
  });
}

async function pressToVerdict(page: Page): Promise<number> {
  const pressedAt = await testButton(page).evaluate((button: HTMLElement) => {
    button.click();
    return performance.now();
  });
  const shown = await page.waitForFunction(
    () => document.querySelector('[data-exam="passed"], [data-exam="failed"]') && performance.now(),
    null,
    { polling: 20 },
  );
  if ((await page.locator('[data-exam="passed"]').count()) === 0) throw new Error(`${page.url()} failed its test`);
  return Math.round(((await shown.jsonValue()) as number) - pressedAt);
}

/** Runs in the page. Gives the ms from the next click until a tile says what came of its fault. */
export function timeFirstTile(): { ms: Promise<number> } {
  let pressedAt = 0;
  document.addEventListener('click', () => (pressedAt = performance.now()), { capture: true, once: true });

  const ms = new Promise<number>((resolve) => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector('.tile-outcome:not(:empty)')) return;

      observer.disconnect();
      requestAnimationFrame(() => resolve(Math.round(performance.now() - pressedAt)));
    });
    observer.observe(document.body, { childList: true, subtree: true });
  });

  return { ms };
}

async function pressAtOnce(page: Page): Promise<{ atOnce: number; firstTile: number }> {
  const timer = await page.evaluateHandle(timeFirstTile);
  const atOnce = await pressToVerdict(page);

  return { atOnce, firstTile: await timer.evaluate(({ ms }) => ms) };
}

async function afterReading(page: Page): Promise<number> {
  await page.waitForTimeout(READING_MS);
  return pressToVerdict(page);
}

async function typingMeanwhile(page: Page): Promise<number> {
  await page.waitForTimeout(PAUSE_MS);
  const machine = await page.locator('.terminal-panel:visible').first().getAttribute('data-machine');
  return Number(median(await timeCommands(page, machine ?? '', 'pcs status', COMMANDS)).toFixed(1));
}

/** The ms from pressing the test at once until its verdict, on a checkout's own solution. */
export async function verdictMs(browser: Browser, checkout: string, lab: string): Promise<number> {
  const [world = ''] = await solve(checkout, [lab]);

  return whenSolved(browser, { url: await serve(checkout), lab, world }, pressToVerdict);
}

export async function compareVerdicts({ browser, baseline, isShort, only }: Comparison): Promise<Figure[]> {
  const isExercise = (lab: string) => /^exercise: ex/m.test(readFileSync(`labs/${lab}/lab.yaml`, 'utf8'));
  const labs = only ?? (isShort ? SHORT_LABS : labIds().filter(isExercise));
  const [worlds, earlierWorlds] = await Promise.all([solve('.', labs), solve(baseline, labs)]);
  const [url, earlierUrl] = await Promise.all([serve('.'), serve(baseline)]);
  const rows: Record<'firstTile' | 'atOnce' | 'atOnceBefore' | 'afterReading' | 'enter' | 'enterBefore', number>[] = [];
  for (const [at, lab] of labs.entries()) {
    const own = { url, lab, world: worlds[at] as string };
    const earlier = { url: earlierUrl, lab, world: earlierWorlds[at] as string };
    const row = {
      ...(await whenSolved(browser, own, pressAtOnce)),
      atOnceBefore: await whenSolved(browser, earlier, pressToVerdict),
      afterReading: await whenSolved(browser, own, afterReading),
      enter: await whenSolved(browser, own, typingMeanwhile),
      enterBefore: await whenSolved(browser, earlier, typingMeanwhile),
    };
    console.log(lab, JSON.stringify(row));
    rows.push(row);
  }
  const sum = (column: keyof (typeof rows)[number]) => rows.reduce((total, row) => total + row[column], 0);
  const slowestAfterReading = Math.max(...rows.map((row) => row.afterReading));
  const slowest = rows.toSorted((a, b) => b.atOnceBefore - a.atOnceBefore).slice(0, SLOWEST_LABS);

  return [
    {
      name: `until the first tile, in the worst of the ${slowest.length} slowest labs`,
      unit: '× the last release’s verdict',
      value: Math.max(...slowest.map((row) => row.firstTile / row.atOnceBefore)),
      limit: AS_QUICK,
      goal: FIRST_TILE_SHARE,
    },
    ...compared('until the verdicts, pressed at once', sum('atOnce'), sum('atOnceBefore'), AS_QUICK),
    { name: 'until the slowest verdict, after reading', unit: 'ms', value: slowestAfterReading, goal: 1000 },
    ...compared('from Enter until the output, during the tests', sum('enter'), sum('enterBefore'), AS_QUICK),
  ];
}

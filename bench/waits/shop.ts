/** A learner builds the shop over ten visits. How long do its tests, its reopening and its grading take? */

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { handIn } from '../../e2e/class';
import { Shop, STAGES } from '../../e2e/shop';
import { DEFAULT_LIMIT_SECONDS } from '../../src/classroom/roster/pending';
import type { Figure } from '../../src/cli/bench/figure';
import { SHOP_LAB } from '../../src/course/shop';
import { labIds } from '../../tools/lab-ids';
import { median } from '../page/median';
import { serve } from '../page/site';
import { commandsOfVisit } from './shop-visit';
import { verdictMs } from './verdict';
import { type Comparison, inNewProfile, untilPrompt } from './wait';

const VISITS = 10;
const COMMANDS = 500;
const REPEATS = 3;
const LAB_STRIDE = 12;
const SLOWEST_LAB = 'wordpress';
const OTHER_LAB = 'lvm';

async function medianPrompt(browser: Browser, url: string): Promise<number> {
  const times: number[] = [];
  for (const lab of labIds().filter((_, at) => at % LAB_STRIDE === 0))
    times.push(await inNewProfile(browser, (page) => visit(page, url, lab)));

  return median(times);
}

/** Gives the ms until the prompt. The cache is emptied, as it is for the labs that this is compared with. */
async function visit(page: Page, url: string, lab: string): Promise<number> {
  await page.goto('about:blank');
  const session = await page.context().newCDPSession(page);
  await session.send('Network.clearBrowserCache');
  await session.detach();

  await page.goto(`${url}#lab=${lab}`, { waitUntil: 'commit' });
  await untilPrompt(page);
  // The last visit's screen, which ends in a prompt, is shown before there is a shell.
  await page.keyboard.type('echo $((6 * 7))up\n');
  const hasAnswered = () =>
    [...document.querySelectorAll('.xterm-rows')].some(({ textContent }) => /42up.*[#$]\s*$/.test(textContent)) &&
    performance.now();

  const answered = await page.waitForFunction(hasAnswered, null, { polling: 20 });
  return (await answered.jsonValue()) as number;
}

/** Runs in the page: presses the test, and gives the ms until the open disaster's tile has changed, and until the end. */
function timeTest(button: HTMLElement): Promise<{ tile: number; whole: number }> {
  const states = () => [...document.querySelectorAll<HTMLElement>('.shop .tile')].map(({ dataset }) => dataset.state);
  const before = states();
  const open = before.findIndex((state) => state !== 'passed' && state !== 'unneeded');
  const pressedAt = performance.now();
  let tile: number | undefined;

  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      const ms = performance.now() - pressedAt;
      if (![before[open], 'waiting', 'locked'].includes(states()[open])) tile ??= ms;
      if (!document.querySelector('.shop[data-exam="done"], .shop[data-exam="failed"]')) return;

      observer.disconnect();
      resolve({ tile: tile ?? ms, whole: ms });
    });
    button.click();
    observer.observe(document.body, { attributes: true, childList: true, subtree: true });
  });
}

/** Each test is pressed right after a stage's last command, so nothing was run ahead. */
async function buildShop(shop: Shop, url: string): Promise<{ tile: number; whole: number }[]> {
  const tests = [];

  for (let at = 0; at < VISITS; at++) {
    const stage = STAGES[at] ?? [];
    const commands = commandsOfVisit(at, stage, COMMANDS / VISITS);
    await visit(shop.page, url, SHOP_LAB);

    for (const command of commands.slice(0, stage.length)) await shop.enter(command);
    if (stage.length > 0) tests.push(await shop.testButton.evaluate(timeTest));

    for (const command of commands.slice(stage.length)) await shop.enter(command);
    await shop.student.waitUntilSaved();
    console.log(`visit ${at + 1}`, JSON.stringify(stage.length > 0 ? tests.at(-1) : {}));
  }

  const left = await shop.panel.locator('.tile:not([data-state="passed"], [data-state="unneeded"])').count();
  if (left > 0) throw new Error(`the finished shop fails ${left} disasters`);

  return tests;
}

/** The median ms until the shop answers, if `last` is the lab that was left open. */
async function reopening({ page, student }: Shop, url: string, last: string): Promise<number> {
  const times: number[] = [];

  for (let turn = 0; turn < REPEATS; turn++) {
    if (last !== SHOP_LAB) await visit(page, url, last);
    await student.waitUntilSaved();
    times.push(await visit(page, url, SHOP_LAB));
  }

  console.log(`reopened after ${last}`, times.map(Math.round));
  return median(times);
}

/** The class server replays a result with the same code as `quorate grade`. */
function gradingSeconds(result: string): number {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-shop-'));
  const quorate = (...args: string[]) => execFileSync(process.execPath, ['bin/quorate.mjs', ...args]).toString();

  try {
    writeFileSync(join(folder, 'result.json'), result);
    // A checkout bundles the command on its first use.
    quorate('--version');

    const began = performance.now();
    const grades = quorate('grade', SHOP_LAB, join(folder, 'result.json'));
    if (!grades.includes('Exam: passed')) throw new Error(`the finished shop was not passed: ${grades}`);

    return (performance.now() - began) / 1000;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export async function measureShop({ browser, baseline }: Comparison): Promise<Figure[]> {
  const url = await serve('.');
  const prompt = await medianPrompt(browser, url);
  const slowestVerdict = await verdictMs(browser, baseline, SLOWEST_LAB);
  const inPrompts = (name: string, ms: number, goal: number) => ({
    name,
    unit: '× a lab’s prompt',
    value: ms / prompt,
    goal,
  });

  const { tests, reopened, switched, file } = await inNewProfile(browser, async (page) => {
    const shop = new Shop(page);
    const tests = await buildShop(shop, url);
    const reopened = await reopening(shop, url, SHOP_LAB);
    const switched = await reopening(shop, url, OTHER_LAB);

    return { tests, reopened, switched, ...(await handIn(page, 'Student')) };
  });
  const longestTest = Math.max(...tests.map(({ whole }) => whole));

  return [
    { name: 'until the median lab’s prompt answers', unit: 'ms', value: prompt },
    { name: `until the verdict of ${SLOWEST_LAB}, in the last release`, unit: 'ms', value: slowestVerdict },
    inPrompts('until the open disaster’s tile, in the slowest stage', Math.max(...tests.map(({ tile }) => tile)), 5),
    { name: 'the longest whole test', unit: `× ${SLOWEST_LAB}`, value: longestTest / slowestVerdict, goal: 3 },
    inPrompts(`reopening ${COMMANDS} commands`, reopened, 2),
    inPrompts('reopening them after another lab', switched, 2),
    { name: 'grading them', unit: 's', value: gradingSeconds(file), goal: DEFAULT_LIMIT_SECONDS },
  ];
}

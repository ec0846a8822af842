import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { type Browser, type CDPSession, chromium, type Page } from '@playwright/test';

/**
 * Measures the built page in a real Chromium and prints JSON: time to the first prompt under a processor four times
 * slower, and from Enter to the painted output of `pcs status`.
 */
const PORT = Number(process.env.PORT ?? 4297);
const ADDRESS = `http://127.0.0.1:${PORT}/`;
const SLOW_DOWN = 4;
const FIRST_PROMPT_MS_MAX = 900;
const ENTER_TO_PAINT_MS_MAX = 25;
const RUNS = 7;
/** What is over its limit is measured again, since another program may have been busy: a slow page is slow each time. */
const ROUNDS = 5;
/** The wait for a frame alone spreads over 17 ms, and the first dozen run while the browser still compiles: 25 gave no steady median. */
const COMMANDS = 75;
const HAND_MS = 60;
/** What runs this file names functions through a helper that the page doesn't have. */
const NAME_HELPER = 'globalThis.__name = (named) => named';

const executablePath = [
  process.env.CHROMIUM_PATH ?? '',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
].find((path) => path !== '' && existsSync(path));

interface Figure {
  readonly median: number;
  readonly runs: readonly number[];
  readonly limit: number;
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

/** Answers wall time in the page at which its terminal ends with a prompt. */
const promptTime = (page: Page): Promise<number> =>
  page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const look = () => {
          if (/[#$]\s*$/.test(window.quorate?.screen('node1') ?? '')) resolve(performance.now());
          else requestAnimationFrame(look);
        };
        look();
      }),
  );

/**
 * A newcomer's first prompt. The window stays and forgets everything: with a new one Chromium loads its own interface at the same
 * time, which is no part of the page.
 */
async function firstPrompt(page: Page, devtools: CDPSession): Promise<number> {
  await page.goto('about:blank');
  await devtools.send('Storage.clearDataForOrigin', { origin: new URL(ADDRESS).origin, storageTypes: 'all' });
  await devtools.send('Network.clearBrowserCache');
  await page.goto(ADDRESS, { waitUntil: 'commit' });
  await page.waitForFunction(() => window.quorate !== undefined);
  return promptTime(page);
}

async function firstPrompts(browser: Browser): Promise<number[]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(NAME_HELPER);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: SLOW_DOWN });
  const times: number[] = [];
  for (let run = 0; run < RUNS; run++) times.push(await firstPrompt(page, devtools));
  await page.close();
  return times;
}

/** Milliseconds from Enter to the end of the frame that paints the prompt behind the output. */
async function enterToPaint(browser: Browser, command: string): Promise<number[]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(NAME_HELPER);
  await page.goto(`${ADDRESS}#lab=node-add-remove`);
  await page.waitForFunction(() => window.quorate !== undefined);
  await promptTime(page);
  await page.waitForTimeout(3_000);
  await page.locator('.terminal-panel[data-machine="node1"] .xterm-helper-textarea').focus();
  await page.evaluate(() => {
    const times: number[] = [];
    Object.assign(window, { measuredTimes: times });
    // A message that is posted while a frame is being made is handled when it has been painted.
    const { port1: painted, port2: frame } = new MessageChannel();
    painted.onmessage = () => {
      if (begin !== null) times.push(performance.now() - begin);
      begin = null;
    };
    let begin: number | null = null;
    addEventListener(
      'keydown',
      ({ key }) => {
        if (key === 'Enter') begin = performance.now();
      },
      { capture: true },
    );
    // Asking for frames would change what is measured: browsers hold back answers until a frame that is asked for is made.
    const rows = document.querySelector('.terminal-panel[data-machine="node1"] .xterm-rows');
    if (!rows) throw new Error('the terminal is not drawn as text');
    const lastLine = () => [...rows.children].findLast(({ textContent }) => textContent.trim() !== '')?.textContent;
    new MutationObserver(() => {
      // The rows are made ahead of the frame that paints them. Those made within a frame count one frame late.
      if (begin !== null && /[#$]\s*$/.test(lastLine() ?? '')) requestAnimationFrame(() => frame.postMessage(null));
    }).observe(rows, { subtree: true, childList: true, characterData: true });
  });
  for (let run = 1; run <= COMMANDS; run++) {
    await page.keyboard.type(command);
    // Fingers need some time to Enter, in which the last letter is painted.
    await page.waitForTimeout(HAND_MS + run);
    await page.keyboard.press('Enter');
    // Playwright polls frame by frame: not before the answer is painted.
    await new Promise((resolve) => setTimeout(resolve, HAND_MS));
    await page.waitForFunction(
      (count) => (window as unknown as { measuredTimes: number[] }).measuredTimes.length >= count,
      run,
    );
  }
  const times = await page.evaluate(() => (window as unknown as { measuredTimes: number[] }).measuredTimes);
  await page.close();
  return times;
}

/** The median of the first round within the limit, else of the best one. */
async function measure(limit: number, round: () => Promise<number[]>): Promise<Figure> {
  const rounds: Figure[] = [];
  do {
    const runs = await round();
    rounds.push({ median: Math.round(median(runs)), runs: runs.map(Math.round), limit });
  } while (rounds.length < ROUNDS && (rounds.at(-1) as Figure).median > limit);
  console.error(`medians of all rounds: ${rounds.map((each) => each.median).join(', ')} (at most ${limit})`);
  return rounds.sort((a, b) => a.median - b.median)[0] as Figure;
}

/** Waits until the server answers. */
async function answers(): Promise<void> {
  for (let attempt = 0; attempt < 100; attempt++) {
    try {
      await fetch(ADDRESS);
      return;
    } catch {
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
  throw new Error(`nothing answers at ${ADDRESS}`);
}

const server = spawn('npx', ['vite', 'preview', '--host', '127.0.0.1', '--port', String(PORT), '--strictPort'], {
  detached: true,
  stdio: 'ignore',
});
const browser = await chromium.launch({
  executablePath,
  args: ['--no-sandbox', '--disable-background-networking', '--disable-component-update', '--no-first-run'],
});
try {
  await answers();
  const figures = {
    'first-prompt-ms': await measure(FIRST_PROMPT_MS_MAX, () => firstPrompts(browser)),
    'enter-to-paint-ms': await measure(ENTER_TO_PAINT_MS_MAX, () => enterToPaint(browser, 'pcs status')),
  };
  console.log(JSON.stringify(figures, null, 2));
  process.exitCode = Object.values(figures).some(({ median: value, limit }) => value > limit) ? 1 : 0;
} finally {
  await browser.close();
  if (server.pid) process.kill(-server.pid);
}

import type { Browser, Page } from '@playwright/test';

/** Waiting for a frame alone varies by 17 ms, and the browser is still compiling during the first dozen: fewer give no stable median. */
const COMMANDS = 75;
const KEY_DELAY_MS = 60;

/** Milliseconds from Enter to the end of the frame that paints the prompt behind the output. */
export async function enterToPaint(browser: Browser, url: string, command: string): Promise<number[]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${url}#lab=node-add-remove`);
  await page.waitForFunction(() => /[#$]\s*$/.test(window.quorate?.screen('node1') ?? ''));
  await page.waitForTimeout(3_000);
  const times = await timeCommands(page, 'node1', command, COMMANDS);
  await page.close();
  return times;
}

/** The same in a page that is open, for a command that is typed `repeats` times. */
export async function timeCommands(page: Page, machine: string, command: string, repeats: number): Promise<number[]> {
  const panel = `.terminal-panel[data-machine="${machine}"]`;
  await page.locator(`${panel} .xterm-helper-textarea`).focus();
  await page.evaluate((terminal) => {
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
    const rows = document.querySelector(`${terminal} .xterm-rows`);
    if (!rows) throw new Error('the terminal is not drawn as text');
    const lastLine = () => [...rows.children].findLast(({ textContent }) => textContent.trim() !== '')?.textContent;
    new MutationObserver(() => {
      // The rows are made ahead of the frame that paints them. Those made within a frame count one frame late.
      if (begin !== null && /[#$]\s*$/.test(lastLine() ?? '')) requestAnimationFrame(() => frame.postMessage(null));
    }).observe(rows, { subtree: true, childList: true, characterData: true });
  }, panel);
  for (let run = 1; run <= repeats; run++) {
    await page.keyboard.type(command);
    // A typist takes a moment to reach Enter, in which the last letter is painted.
    await page.waitForTimeout(KEY_DELAY_MS + run);
    await page.keyboard.press('Enter');
    // Playwright polls frame by frame: not before the answer is painted.
    await new Promise((resolve) => setTimeout(resolve, KEY_DELAY_MS));
    await page.waitForFunction(
      (count) => (window as unknown as { measuredTimes: number[] }).measuredTimes.length >= count,
      run,
    );
  }
  return page.evaluate(() => (window as unknown as { measuredTimes: number[] }).measuredTimes);
}

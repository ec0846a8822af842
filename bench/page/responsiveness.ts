import type { Browser, Page } from '@playwright/test';
import { Student } from '../../e2e/student';
import { watchedMs } from './watched';

const ENDLESS = ['yes', 'while true; do :; done', 'while true; do echo again; done'];
const IMAGE = '/var/lib/libvirt/images/node5.qcow2';
const NEW_MACHINE = `virt-builder -q --format qcow2 -o ${IMAGE} centosstream-9; virt-install -n node5 --memory 2048 --disk ${IMAGE} -w network=default --import --osinfo centos-stream9 --noautoconsole`;

/** Opens the page in a new profile and enters a command line. */
async function pageRunning(browser: Browser, url: string, machine: string, line: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  await page.goto(`${url}#lab=cluster-lab`);
  await page.getByRole('tab', { name: new RegExp(`\\b${machine}\\b`) }).click();
  await page.waitForFunction((name) => /[#$]\s*$/.test(window.quorate?.screen(name) ?? ''), machine);
  await page.locator(`.terminal-panel[data-machine="${machine}"] .xterm-helper-textarea`).focus();
  await page.keyboard.insertText(line);
  await page.keyboard.press('Enter');
  return page;
}

/**
 * Runs in the page. From the next press until the frame with that speed is painted. Timed from outside, it would
 * include Playwright's waits, which poll at intervals of up to half a second.
 */
function watchSpeedChoice(speed: string): void {
  const isShown = () => [...document.querySelectorAll('.clock-speed')].some((it) => it.textContent.includes(speed));

  const choiceMs = new Promise((resolve) => {
    const wait = (pressed: number) =>
      requestAnimationFrame(() => {
        if (isShown()) setTimeout(() => resolve(performance.now() - pressed));
        else wait(pressed);
      });
    addEventListener('pointerdown', ({ timeStamp }) => wait(timeStamp), { once: true, capture: true });
  });
  Object.assign(window, { choiceMs });
}

/** The longest gap between two frames and the slowest answer to a click, in milliseconds, while endless commands run. */
export async function duringEndlessCommands(browser: Browser, url: string): Promise<{ frame: number; click: number }> {
  const worst = { frame: 0, click: 0 };
  for (const line of ENDLESS) {
    const page = await pageRunning(browser, url, 'node1', line);
    await page.waitForTimeout(1_000);
    const gap = await page.evaluate(async () => {
      let longest = 0;
      for (let last = performance.now(), end = last + 1_500; last < end;) {
        const now = await new Promise<number>(requestAnimationFrame);
        longest = Math.max(longest, now - last);
        last = now;
      }
      return longest;
    });
    const speedMenu = page.getByRole('button', { name: 'Simulation speed: 1×' });
    if (!(await speedMenu.isVisible())) await new Student(page).showTime();
    await speedMenu.click();
    await page.getByRole('menuitemradio', { name: '10×' }).waitFor();
    await page.evaluate(watchSpeedChoice, '10×');
    await page.getByRole('menuitemradio', { name: '10×' }).click();
    const click = await watchedMs(page, 'choiceMs');
    worst.frame = Math.max(worst.frame, gap);
    worst.click = Math.max(worst.click, click);
    await page.close();
  }
  return worst;
}

/** Milliseconds from the end of a new machine's boot to its prompt. */
export async function bootToPrompt(browser: Browser, url: string): Promise<number> {
  const page = await pageRunning(browser, url, 'host', NEW_MACHINE);
  await page.getByRole('tab', { name: /\bnode5\b/ }).click();
  const waited = await page.locator('.terminal-panel[data-machine="node5"]').evaluate(async (panel) => {
    const until = async (holds: () => unknown) => {
      while (!holds()) await new Promise((resolve) => setTimeout(resolve, 5));
      return performance.now();
    };
    const booted = await until(() => !panel.querySelector('.terminal-notice'));
    return (await until(() => window.quorate?.screen('node5').endsWith('#'))) - booted;
  });
  await page.close();
  return waited;
}

import type { Browser, Page } from '@playwright/test';
import { Student } from '../../e2e/student';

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
    const start = performance.now();
    await page.getByRole('menuitemradio', { name: '10×' }).click();
    await page.locator('.clock-speed', { hasText: '10×' }).waitFor();
    worst.frame = Math.max(worst.frame, gap);
    worst.click = Math.max(worst.click, performance.now() - start);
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

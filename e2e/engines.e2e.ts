import { writeFile } from 'node:fs/promises';
import { test as base, expect } from '@playwright/test';
import { findFirefox, findWebKit } from '../tools/browsers.mjs';
import { playwrightDriver } from './engines/chromium';
import { launchFirefox } from './engines/firefox';
import { User } from './engines/user';
import { launchWebKit } from './engines/webkit';
import { Site } from './site';

/** Playwright cannot drive stock builds of these two. */
const OTHER_ENGINES = {
  Firefox: { find: findFirefox, launch: launchFirefox },
  WebKit: { find: findWebKit, launch: launchWebKit },
};

/** The warning follows the lab by a moment and lifts its footer, so a click that was aimed before then would miss. */
async function seeStorageWarning(user: User): Promise<void> {
  await user.see('.page-banner', 'after 7 days without a visit');
  const overlap = () => {
    const box = (selector: string) => (document.querySelector(selector) as Element).getBoundingClientRect();
    return box('.lab-footer').bottom - box('.page-banner').top;
  };
  await expect.poll(() => user.driver.evaluate(overlap)).toBeLessThan(1);
}

const site = new Site();
base.beforeAll(() => site.start());
base.afterAll(() => site.stop());
base.describe.configure({ timeout: 300_000 });

for (const engine of ['Chromium', 'Firefox', 'WebKit'] as const) {
  const test = base.extend<{ user: User }>({
    user: async ({ page }, use, info) => {
      const other = engine === 'Chromium' ? null : OTHER_ENGINES[engine];
      const executable = other?.find() ?? '';
      const reason = `${engine} is not installed: run npm run install-browsers -- --all`;
      if (other && !executable) console.warn(`Skipped: ${reason}`);
      info.skip(other !== null && !executable, reason);
      const driver = other ? await other.launch(executable) : playwrightDriver(page);
      try {
        site.fault = () => null;
        await driver.goto(site.url('favicon.svg'));
        await driver.evaluate(() =>
          localStorage.setItem('quorate.settings', JSON.stringify({ state: { language: 'en' }, version: 1 })),
        );
        await use(new User(driver));
        await writeFile(info.outputPath('screen.png'), await driver.screenshot());
      } finally {
        await driver.close();
      }
    },
  });

  test(`${engine}: the first lab is solved on a bad network, examined, reloaded, handed in and graded`, async ({
    user,
  }) => {
    const { driver } = user;
    await driver.goto(site.url('#lab=first-cluster'));
    await user.see('[data-goal]');
    await user.click('.step-progress');
    await user.click('button', 'Whole text');
    await user.focusTerminal('node1');
    const faults = site.failFirstRequests(/\.js$/);
    await driver.type('pcs cluster setup hello node1.example.com node2.example.com node3.example.com');
    await driver.type(' --enable --start --wait=90\n');
    await user.see('.download-banner', 'The network is down');
    await expect.poll(() => faults.size, { timeout: 60_000 }).toBe(5);
    site.fault = () => null;
    await user.read('node1', /Cluster started\n.*#$/);
    await user.run('node1', 'pcs property set stonith-enabled=false');
    await user.run('node1', 'pcs resource create address IPaddr2 ip=192.168.90.200 --wait=30');
    await user.click('.terminal-tab[data-machine="host"]');
    await user.focusTerminal('host');
    await user.run('host', 'virsh destroy node1; sleep 30');
    await user.see('[data-goal="survived"][data-verdict="met"]');
    await user.run('host', 'virsh start node1; sleep 90');
    await user.see('[data-goal="back"][data-verdict="met"]');
    await user.click('button', 'Test my cluster');
    await user.see('.exam-result[data-exam="passed"]');
    await user.see('.status-line', 'Saved');

    await driver.reload();
    await user.see('.exam-result[data-exam="passed"]');
    if (engine === 'WebKit') await seeStorageWarning(user);
    await user.click('button', 'Back to the text');
    await user.click('.step-progress');
    await user.click('button', 'Whole text');
    await user.see('[data-goal="together"][data-verdict="met"]');
    await user.click('.top-bar .palette-button');
    await user.click('[role="option"]', 'Hand in');
    await user.click('.hand-in input');
    await driver.type('kim\n');
    await user.see('.hand-in-save');
    const code = await driver.evaluate(() => document.querySelector<HTMLTextAreaElement>('.hand-in textarea')?.value);

    await driver.goto(site.url('class.html#lab=first-cluster'));
    await user.see('.class-codes');
    await driver.evaluate((text) => {
      const files = new DataTransfer();
      files.items.add(new File([text], 'kim.txt'));
      const input = document.querySelector('input[name="results"]') as HTMLInputElement;
      input.files = files.files;
      input.dispatchEvent(new Event('change', { bubbles: true }));
    }, code ?? '');
    await user.see('tr[data-standing="passed"]', 'kim');
  });

  test(`${engine}: a draft is edited, tried and proved in the studio`, async ({ user }) => {
    await user.driver.goto(site.url('studio.html'));
    await user.click('button', 'An empty lab');
    await user.see('.editor .view-lines', 'id:');
    await user.click('nav button', 'en.md');
    await user.click('.editor');
    await user.driver.type('\nwelcome');
    await user.see('.prose', 'welcome');
    await user.click('button', 'New or open');
    await user.click('button', 'Paste an exercise');
    await user.click('textarea');
    await user.driver.type('oak# hostnamectl set-hostname web1');
    await user.click('button', 'Import');
    for (const next of ['Confirm the machines', 'Next: Set it up', 'Next: Build it', 'Confirm the plan'])
      await user.click('button:enabled', next);
    await user.see('[data-stage="done"]');
    await user.click('button', 'Files');
    await user.click('button:enabled', 'Prove');
    await user.see('[data-proof="holds"]');
  });
}

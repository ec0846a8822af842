import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { devices, expect, test } from '@playwright/test';
import { Home } from './home';
import { LabColumn } from './lab-column';
import { Student } from './student';

const ONE_FILE = 'dist-file/quorate.html';

test('the page in one file runs without a server', async ({ page }) => {
  test.skip(!existsSync(ONE_FILE), 'npm run build:file makes it');
  await page.goto(pathToFileURL(ONE_FILE).href);
  const home = new Home(page);
  await expect(home.cut).toBeEnabled();
  await home.firstLab.click();
  const student = new Student(page);
  await student.waitForPrompt('node1');
  await student.focusTerminal('node1');
  expect(
    await student.type('dnf install -y httpd >/dev/null; systemctl start httpd; curl -sI localhost', 'node1'),
  ).toContain('403 Forbidden');
  // SQLite's WebAssembly is embedded in the file too.
  const sql = "dnf install -y mariadb-server >/dev/null; systemctl start mariadb; mysql -e 'SELECT 6 * 7 AS n'";
  expect(await student.type(sql, 'node1')).toContain('| 42 |');
  await new LabColumn(page).openStep(1);
  await expect(page.locator('[data-goal]').first()).toBeVisible();
  expect(await student.licenses()).toMatch(/^@xterm\/xterm \d.*^unbash \d/ms);
});

test('a phone has the keys that its keyboard lacks, and everything within its width', async ({ browser, baseURL }) => {
  const { defaultBrowserType: _browser, ...phone } = devices['Pixel 7'] ?? {};
  const context = await browser.newContext({ ...phone, ...(baseURL && { baseURL }) });
  const page = await context.newPage();
  const student = new Student(page);
  await student.open('en');
  await page.getByRole('button', { name: 'Terminals' }).tap();
  await page.locator('.terminal-panel[data-machine="node1"]').waitFor();
  await student.focusTerminal('node1');
  await student.type('echo phone', 'node1');
  await page.getByRole('button', { name: '↑' }).tap();
  await expect.poll(() => student.screen('node1')).toMatch(/# echo phone$/);
  await page.getByRole('button', { name: 'Ctrl', exact: true }).tap();
  await page.keyboard.type('u');
  await expect.poll(() => student.screen('node1')).toMatch(/# ?$/);
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
  await context.close();
});

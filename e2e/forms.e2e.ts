import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { devices, expect, test } from '@playwright/test';
import { unzipSync } from 'fflate';
import { Student } from './student';

const ONE_FILE = 'dist-file/quorate.html';

test('the page in one file runs without a server', async ({ page }) => {
  test.skip(!existsSync(ONE_FILE), 'npm run build:file makes it');
  await page.goto(pathToFileURL(ONE_FILE).href);
  const student = new Student(page);
  await student.waitForPrompt('node1');
  await student.focusTerminal('node1');
  expect(
    await student.type('dnf install -y httpd >/dev/null; systemctl start httpd; curl -sI localhost', 'node1'),
  ).toContain('403 Forbidden');
  // SQLite's WebAssembly is embedded in the file too.
  const sql = "dnf install -y mariadb-server >/dev/null; systemctl start mariadb; mysql -e 'SELECT 6 * 7 AS n'";
  expect(await student.type(sql, 'node1')).toContain('| 42 |');
  await expect(page.locator('[data-goal]').first()).toBeVisible();
});

test('the zip runs in a folder of any web server', async ({ page }) => {
  execFileSync(process.execPath, ['tools/run.mjs', 'tools/zip.ts']);
  const files = unzipSync(readFileSync('quorate.zip'));
  const types: Record<string, string> = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };
  const server = createServer(({ url = '' }, response) => {
    const name = url.replace('/course/', '').replace(/\/$/, '/index.html');
    response.writeHead(files[name] ? 200 : 404, { 'content-type': types[extname(name)] ?? 'application/octet-stream' });
    response.end(files[name]);
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  try {
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/course/quorate/`);
    const student = new Student(page);
    await student.waitForPrompt('node1');
    await student.focusTerminal('node1');
    expect(await student.type('rpm -q bash', 'node1')).toContain('bash-5');
    await expect(page.locator('[data-goal]').first()).toBeVisible();
  } finally {
    server.close();
  }
});

test('once loaded the page opens without a network', async ({ page, context }) => {
  const student = new Student(page);
  await student.open('en');
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
  });
  await context.setOffline(true);
  await page.reload();
  await student.waitForPrompt('node1');
  await student.focusTerminal('node1');
  // This program hasn't been loaded yet, so it must come from the offline cache.
  expect(await student.type('rpm -q bash', 'node1')).toContain('bash-5');
});

test('a phone has the keys that its keyboard lacks, and everything within its width', async ({ browser, baseURL }) => {
  const { defaultBrowserType: _browser, ...phone } = devices['Pixel 7'] ?? {};
  const context = await browser.newContext({ ...phone, ...(baseURL && { baseURL }) });
  const page = await context.newPage();
  const student = new Student(page);
  await student.open('en');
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

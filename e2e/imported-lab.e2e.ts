import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { zipSync } from 'fflate';
import type { LabFiles } from '../src/lab/format/files';
import { packLink, packZip } from '../src/lab/format/pack';
import { readFolder } from '../tools/build/labs';
import { axeOf } from './axe';
import { drop } from './drop';
import { Student } from './student';

const SMALL = resolve('content/templates/small');
const small = readFolder(SMALL);
const timed = readFolder('content/templates/test');

const openLabLink = (page: Page, files: LabFiles) => page.goto(`./#${packLink(files)}`);

async function expectAccessible(page: Page, part: string): Promise<void> {
  expect((await axeOf(page).include(part).analyze()).violations).toEqual([]);
}

test('a test from a link is answered by keyboard, kept over a reload, and ends in time', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { address: `./#${packLink(timed)}&student=2024001` });
  const goals = page.locator('.lab-panel');
  await expect(goals.getByText('A hidden goal')).toBeVisible();
  const account = (await page.locator('.goals').innerText()).match(/op\d+/)?.[0];
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'order.txt' }).click();
  expect(readFileSync(await (await saved).path(), 'utf8')).toContain(account);
  await goals.getByRole('textbox').focus();
  await page.keyboard.type('192.168.90.12\n');
  await expect(goals).toContainText('is incorrect');
  await expectAccessible(page, '.lab-panel');
  await page.keyboard.type('0\n');
  await student.focusTerminal('node1');
  await student.type(`useradd ${account}`, 'node1');
  await expect(goals).toContainText('6/10 pts');
  await expect(page.locator('.status-line')).toContainText('Saved');
  await page.reload();
  await expect(goals).toContainText('6/10 pts');
  await student.focusTerminal('node1');
  await student.type('sleep 1200; rm -f order.txt', 'node1');
  await expect(goals).toContainText('Time is up');
  await expect(goals).toContainText('It is still in /root.');
});

test('a lab comes as a dropped folder, a dropped zip, or from beside the page', async ({ page }, info) => {
  await new Student(page).open('en');
  const text = page.locator('.prose');
  await expect(text).toBeVisible();
  await drop(page, SMALL);
  await expect(page.locator('.lab-title')).toContainText('Name a machine');
  await expect(text).toContainText('hostnamectl');
  writeFileSync(info.outputPath('lab.zip'), packZip({ ...small, 'en.md': 'Second version' }));
  await drop(page, info.outputPath('lab.zip'));
  await expect(text).toHaveText('Second version');
  await page
    .context()
    .route('**/labs/third.zip', (route) =>
      route.fulfill({ body: Buffer.from(packZip({ ...small, 'en.md': 'Third' })) }),
    );
  await page.goto('./#laburl=labs/third.zip');
  await expect(text).toHaveText('Third');
  await page.locator('.lab-title').click();
  await expect(page.getByRole('menu').getByText(/Name a machine/)).toHaveCount(1);
  await page.getByText('Remove this lab from the list').click();
  await expect(page.locator('.lab-title', { hasText: 'Name a machine' })).toHaveCount(0);
});

test('a lab runs no script and asks no server', async ({ page }) => {
  const asked: unknown[] = [];
  const server = createServer((request, response) => response.end(String(asked.push(request.url)))).unref();
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const trapUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const script = `fetch(\`${trapUrl}\`)`;
  const html = `<img src="${trapUrl}" onerror="${script}">`;
  await new Student(page).open('en');
  await openLabLink(page, {
    ...small,
    'lab.yaml': small['lab.yaml']?.replace(/^( +en:) .*/gm, `$1 '${html}'`) ?? '',
    'before.sh': `node1# curl ${trapUrl} || true`,
    'own.svg': `<svg xmlns="http://www.w3.org/2000/svg" width="40" height="9" onload="${script}"><image href="${trapUrl}"/></svg>`,
    'en.md': `${html}<script>${script}</script> ![a](${trapUrl}) ![b][r] ![c](beside.png) [d](javascript:${script}) ![own](own.svg)\n\n[r]: ${trapUrl}`,
  });
  await expect(page.locator('.goals')).toContainText(html);
  await expect(page.locator('.lab-panel img')).toHaveJSProperty('naturalWidth', 40);
  await expect(page.locator('.lab-panel :is(a[href], script)')).toHaveCount(0);
  await page.goto(`./#laburl=${trapUrl}`);
  await expect(page.getByRole('dialog')).toContainText('another server');
  await expectAccessible(page, 'dialog');
  server.close();
  expect(asked).toEqual([]);
});

test('big and endless labs are refused or stopped, and the work stays', async ({ page }, info) => {
  test.setTimeout(180_000);
  const student = new Student(page);
  await student.open('en');
  await student.focusTerminal('node1');
  await student.type('echo mine > note', 'node1');
  const refused = async (why: RegExp) => {
    await expect(page.getByRole('dialog')).toContainText(why, { timeout: 60_000 });
    await page.keyboard.press('Escape');
  };
  writeFileSync(info.outputPath('big.zip'), zipSync({ 'lab.yaml': new Uint8Array(2 ** 24) }, { level: 1 }));
  await drop(page, info.outputPath('big.zip'));
  await refused(/more than 8 MB/);
  await openLabLink(page, { ...small, 'lab.yaml': 'a: &a [*a, *a]' });
  await refused(/aliases/);
  await openLabLink(page, { ...small, 'before.sh': 'node1# while true; do sleep 0.001; done' });
  await refused(/before.sh.*doesn't end/);
  const hoard = `awk 'BEGIN { s = sprintf("%999999s", "x"); while (1) a[i++] = toupper(s i) }'`;
  await openLabLink(page, { ...small, 'before.sh': `node1# ${hoard}` });
  await refused(/before.sh.*memory exhausted/);
  await expect(page.locator('.status-line')).toContainText('Saved');

  await openLabLink(page, { ...small, 'before.sh': `node1# echo ${'a'.repeat(60)}b | grep -P '^(a+)+\\1$'` });
  await refused(/backtracking limit/);

  // No known command hangs the engine, so the test does. Only the page's watchdog can end that.
  for (const worker of page.workers()) await worker.evaluate('setTimeout(() => { for (;;); })');
  await openLabLink(page, small);
  await expect(page.locator('.lab-overlay')).toContainText('Setting up');
  await page.getByRole('button', { name: 'Stop the lab' }).click();
  await refused(/was stopped/);
  await student.focusTerminal('node1');
  expect(await student.type('cat note', 'node1')).toContain('mine');
});

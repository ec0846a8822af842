import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import * as z from 'zod/mini';
import { readAs } from '../src/engine/class/code';
import { codesIn } from '../src/engine/class/code-text';
import { COMMAND } from './class-server';
import { EXAM, secondsLeft } from './exam-lab';
import { TestLms, verbOf } from './lms';
import { startScormPlayer } from './scorm-player';

const AWAY_MS = 8_000;

let lms: TestLms;
test.afterEach(() => lms?.close());
test.use({ locale: 'en-US', actionTimeout: 60_000 });

async function upload(standard: 'scorm' | 'cmi5'): Promise<void> {
  const folder = test.info().outputPath('three-files');
  mkdirSync(folder);
  for (const [name, text] of Object.entries(EXAM)) writeFileSync(`${folder}/${name}`, text);
  execFileSync(process.execPath, [COMMAND, 'package', standard, folder, '-o', `${folder}.zip`]);

  lms = new TestLms(readFileSync(`${folder}.zip`));
  await lms.listen();
}

const suspendData = () => lms.committed['cmi.suspend_data'] ?? '';
const storedWork = () => JSON.stringify(codesIn(suspendData()).map((code) => readAs(z.unknown(), code)));

async function launchScorm(page: Page) {
  const cmi = { core: { student_id: 's1', student_name: 'Student A', credit: 'credit' }, suspend_data: suspendData() };
  await page.goto(`${lms.address}/course.html`);
  await page.evaluate(startScormPlayer, { cmi, href: 'lms.html' });

  const frame = page.frameLocator('iframe');
  await frame.getByRole('button', { name: 'Full screen' }).click();
  await expect(frame.locator('output')).toContainText('LMS', { timeout: 90_000 });
  return frame.frameLocator('iframe');
}

test('SCORM has an exam’s work and deadline as it goes, and is told of a failure', async ({ page, browser }) => {
  await upload('scorm');
  const first = await launchScorm(page);
  await first.locator('.xterm-helper-textarea').focus();
  await page.keyboard.insertText('touch one');
  await page.keyboard.press('Enter');
  await expect.configure({ soft: true }).poll(storedWork).toContain('touch one');

  const endsAt = (await secondsLeft(first)) + Date.now() / 1000;
  await page.close();
  await new Promise((resolve) => setTimeout(resolve, AWAY_MS));

  const second = await launchScorm(await browser.newPage());
  expect.soft(Math.abs((await secondsLeft(second)) + Date.now() / 1000 - endsAt)).toBeLessThan(4);

  await second.getByRole('button', { name: 'Finish and grade' }).click();
  await second.getByRole('button', { name: 'Grade now' }).click();
  await expect
    .poll(() => lms.committed)
    .toMatchObject({ 'cmi.core.lesson_status': 'failed', 'cmi.core.score.raw': '33.33' });

  // Another sitting is kept beside the best one.
  await second.getByRole('button', { name: 'Try the same one again' }).click();
  await expect.poll(() => codesIn(suspendData())).toHaveLength(2);
  expect(lms.committed).toMatchObject({ 'cmi.core.lesson_status': 'failed', 'cmi.core.score.raw': '33.33' });
});

test('cmi5 gets a verdict when an exam ends, and none for leaving it', async ({ page }) => {
  const verbs = () => lms.statements.map(verbOf).filter((verb) => verb !== 'progressed');
  await upload('cmi5');
  await page.goto(lms.launch());
  await page.getByRole('button', { name: 'Hand in and leave' }).click();
  await page.waitForURL(/course\.html/);
  expect(verbs()).toEqual(['initialized', 'terminated']);

  await page.goto(lms.launch());
  await expect(page.locator('output')).toContainText('LMS');
  await page.frameLocator('iframe').getByRole('button', { name: 'Finish and grade' }).click();
  await page.frameLocator('iframe').getByRole('button', { name: 'Grade now' }).click();
  await expect.poll(verbs).toContain('failed');
  expect(lms.violations).toEqual([]);
});

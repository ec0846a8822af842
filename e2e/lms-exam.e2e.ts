import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import * as z from 'zod/mini';
import { readAs } from '../src/engine/class/code';
import { codesIn } from '../src/engine/class/code-text';
import { TestLms } from '../test/integration/lms/test-lms';
import { COMMAND } from './class-server';
import { EXAM, secondsLeft } from './exam-lab';
import { LmsPlayer } from './lms-player';

const AWAY_MS = 8_000;

let lms: TestLms;
test.afterEach(() => lms?.close());
test.use({ locale: 'en-US', actionTimeout: 60_000 });

async function upload(): Promise<void> {
  const folder = test.info().outputPath('three-files');
  mkdirSync(folder);
  for (const [name, text] of Object.entries(EXAM)) writeFileSync(`${folder}/${name}`, text);
  execFileSync(process.execPath, [COMMAND, 'package', 'scorm', folder, '-o', `${folder}.zip`]);

  lms = new TestLms(readFileSync(`${folder}.zip`));
  await lms.listen();
}

const suspendData = () => lms.committed['cmi.suspend_data'] ?? '';
const storedWork = () => JSON.stringify(codesIn(suspendData()).map((code) => readAs(z.unknown(), code)));

async function launchScorm(page: Page) {
  const cmi = { core: { student_id: 's1', student_name: 'Student A', credit: 'credit' }, suspend_data: suspendData() };
  const player = await LmsPlayer.scorm(page, lms, cmi);
  await player.press('Full screen');
  await player.expectStatus('LMS');
  return player;
}

test('SCORM has an exam’s work and deadline as it goes, and is told of a failure', async ({ page, browser }) => {
  await upload();
  const first = await launchScorm(page);
  await first.lab.locator('.xterm-helper-textarea').focus();
  await page.keyboard.insertText('touch one');
  await page.keyboard.press('Enter');
  await expect.configure({ soft: true }).poll(storedWork).toContain('touch one');

  const endsAt = (await secondsLeft(first.lab)) + Date.now() / 1000;
  await page.close();
  await new Promise((resolve) => setTimeout(resolve, AWAY_MS));

  const second = await launchScorm(await browser.newPage());
  expect.soft(Math.abs((await secondsLeft(second.lab)) + Date.now() / 1000 - endsAt)).toBeLessThan(4);

  await second.finishExam();
  await expect
    .poll(() => lms.committed)
    .toMatchObject({ 'cmi.core.lesson_status': 'failed', 'cmi.core.score.raw': '33.33' });

  // Another sitting is kept beside the best one.
  await second.lab.getByRole('button', { name: 'Try the same one again' }).click();
  await expect.poll(() => codesIn(suspendData())).toHaveLength(2);
  expect(lms.committed).toMatchObject({ 'cmi.core.lesson_status': 'failed', 'cmi.core.score.raw': '33.33' });
});

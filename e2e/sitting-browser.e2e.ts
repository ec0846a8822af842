import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, type Page, test } from '@playwright/test';
import { textOf } from '../test/released/stored';
import { startClassServer } from './class-server';
import { startExamClass } from './exam-class';
import { EXAM } from './exam-lab';
import { button, saved } from './live-class';
import { restoreStorage } from './released';
import { expectText, finish, PATIENT } from './sitting-page';
import { storedText } from './stored-text';

const LAB = 'three-files';
const CLOSED = 'closed until your exam ends';

test.use({ locale: 'en-US', actionTimeout: 40_000, contextOptions: { reducedMotion: 'reduce' } });

const go = (page: Page, address: string) => page.goto(new URL(address, page.url()).href);

async function storedOf(page: Page, traces: readonly RegExp[]): Promise<RegExp[]> {
  const text = await storedText(page);
  return traces.filter((trace) => trace.test(text));
}

test('a sitting closes practice in every tab, and leaves nothing behind', async ({ browser }) => {
  const exam = await startExamClass(browser, LAB, { lab: LAB }, EXAM);
  const traces = [/my-answer/, /^files\/.*@sitting-/m];

  try {
    const student = await exam.computer();
    const { page } = student;
    const other = await page.context().newPage();
    await other.goto(new URL('#course', page.url()).href);
    await expect(other.locator('section.course')).toBeVisible(PATIENT);

    await button(page, 'Begin the exam').click();
    await expect(button(page, 'Finish and grade')).toBeVisible(PATIENT);
    await student.focusTerminal('node1');
    await student.type('touch one my-answer', 'node1');
    expect(await storedOf(page, traces)).toEqual(traces);

    await expect(other.locator('section.course')).toHaveCount(0);
    for (const address of ['#practice', 'class.html', 'studio.html']) {
      await go(other, address);
      await expectText(other, CLOSED);
    }
    await other.close();

    for (const address of ['#task', '#task=2-operation-timing-1', '#lab=first-cluster']) {
      await go(page, address);
      await expectText(page, CLOSED);
      await button(page, 'Continue here').click();
      await expect(button(page, 'Finish and grade')).toBeVisible();
    }

    await finish(page);
    await expectText(page, 'Grade: 1 / 3');
    await expect.poll(() => storedOf(page, traces), PATIENT).toEqual([]);

    // Terminals save their screens as the page closes.
    await page.reload();
    await expectText(page, 'Grade: 1 / 3');
    expect(await storedOf(page, traces)).toEqual([]);

    await go(page, '#course');
    await expect(page.locator('section.course')).toBeVisible(PATIENT);
  } finally {
    await exam.close();
  }
});

test('the sittings that 1.2.0 left in a shared browser go, once their input is sent', async ({ browser }) => {
  const folder = 'test/released/1.2.0';
  const server = await startClassServer(saved('class.db', gunzipSync(readFileSync(`${folder}/class.db.gz`))));
  const page = await browser.newPage({ baseURL: server.students });
  const traces = [/systemctl unmask httpd/, /^files\/.*@sitting-/m, /^quorate\.screen\..*@sitting-/m];

  try {
    await restoreStorage(page, textOf(folder, 'unsent.storage.json.br'));
    expect(await storedOf(page, traces)).toEqual(traces);

    await page.goto('./');
    await expectText(page, 'counts only if your instructor accepts it');
    await expect.poll(() => storedOf(page, traces), PATIENT).toEqual([]);
    await expectText(page, 'Grade: 2 / 3');
  } finally {
    await page.close();
    await server.kill();
  }
});

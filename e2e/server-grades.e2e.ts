import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { regradeEntry } from '../src/classroom/gradebook/kept-labs';
import { classClient } from '../src/classroom/live/client';
import { startClassServer } from './class-server';
import { button, rowOf, show } from './live-class';

test.use({ actionTimeout: 60_000 });

const PATIENT = { timeout: 120_000 };

test('a server grades without a page and after a kill, and a student sees a changed grade', async ({
  page,
  browser,
}) => {
  test.slow();
  const file = test.info().outputPath('class.db');
  writeFileSync(file, gunzipSync(readFileSync('test/released/1.1.0/class.db.gz')));
  let server = await startClassServer(file);
  const studentPage = await browser.newPage();

  try {
    const instructor = classClient(server.students, server.instructor.replace(/.*=/, ''));
    const code = (await instructor.view()).students[0]?.code ?? '';
    const points = async () => (await classClient(server.students, code).report({})).grades['two-notes']?.points;
    expect(await points()).toBe(1);

    await instructor.saveEntry(...regradeEntry('two-notes', false));
    await server.kill();
    server = await startClassServer(file, server.port);
    await expect.poll(points, PATIENT).toBe(4);

    const entriesUnder = async (prefix: string) =>
      (await instructor.entries(0)).filter(({ key, value }) => value && key.startsWith(prefix));
    await expect.poll(() => entriesUnder('inherited/'), PATIENT).toEqual([]);
    const records = await entriesUnder('graded/');

    await studentPage.goto(server.students);
    await studentPage.getByRole('dialog').getByLabel('Your name').fill('Student 57');
    await studentPage.keyboard.press('Enter');
    await page.goto(server.instructor);
    await show(page, 'Gradebook');
    await expect(rowOf(page, 'Student 56').locator('[data-lab="two-notes"]')).toContainText('4 / 4', PATIENT);

    await button(page, 'Student 57').click();
    await page.getByRole('dialog').getByText('Two notes').click();
    await button(page, 'Change grade…').click();
    await page.getByRole('spinbutton').fill('2.5');
    await page.getByLabel('Reason').fill('Shown <b>in person</b>');
    await button(page, 'Save').click();
    await page.keyboard.press('Escape');

    await expect(rowOf(page, 'Student 57').locator('[data-lab="two-notes"]')).toContainText('2.5 / 4');
    await expect(page.getByRole('table', { name: 'Changed grades' })).toContainText('Shown <b>in person</b>');
    await expect(studentPage.locator('[data-activity="lab two-notes"]')).toContainText(
      /2\.5 \/ 4.*Shown <b>in person/,
      PATIENT,
    );
    expect(await entriesUnder('graded/'), 'the page repeats no replay').toEqual(records);

    await show(page, 'By lab');
    await button(page, /^Two notes/).click();
    await expect(page.getByRole('row', { name: /Student 57/ })).toContainText('2.5 / 4');
  } finally {
    await studentPage.close();
    await server.kill();
  }
});

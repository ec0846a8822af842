import { execFileSync } from 'node:child_process';
import { type BrowserContext, expect, type Page, test } from '@playwright/test';
import { packZip } from '../src/lab/format/pack';
import { accessibilityProblems } from './axe';
import { downloaded } from './class';
import { COMMAND, startClassServer } from './class-server';
import { button, choose, classroomAt, LAB, openLab, rowOf, saved, show } from './live-class';

test.use(classroomAt('*.classroom.test'));

const NAME = '김민수';
const GUARD = `  - id: hosts
    text: Keep the hosts file
    guard: true
    checks: [{probe: {machine: node1, run: test -f /etc/hosts}, otherwise: It is gone.}]\n`;

async function slowDown(page: Page): Promise<void> {
  await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 6 });
}

async function apply(profile: BrowserContext, link: string, day: string, id: string): Promise<Page> {
  const page = await profile.newPage();
  await page.goto(link.replace('127.0.0.1', `${day}.classroom.test`));
  await slowDown(page);
  await page.getByRole('dialog').getByLabel('Your name').fill(NAME);
  await page.keyboard.press('Enter');
  await page.getByLabel('Student ID').fill(id);
  await page.keyboard.press('Enter');
  return page;
}

test('two namesakes on slow computers keep their rows when the class has a new address', async ({ page, browser }) => {
  test.slow();
  const file = test.info().outputPath('class.db');
  const students = [
    { id: '31', profile: await browser.newContext(), first: 'one', next: 'two', points: '2 / 2' },
    { id: '32', profile: await browser.newContext(), first: 'two', next: 'other', points: '1 / 2' },
  ];
  let grades = '';
  let server = await startClassServer(file);
  try {
    await page.goto(server.instructor);
    await show(page, 'Course');
    await button(page, 'New course').click();
    await choose(
      page,
      'Add your own lab (zip)…',
      saved('lab.zip', packZip({ ...LAB, 'lab.yaml': LAB['lab.yaml'] + GUARD })),
    );
    await expect(page.locator('.composer-day li')).toHaveCount(1);
    await show(page, 'Gradebook');
    await choose(page, 'Roster…', saved('roster.csv', `ID,Name\n31,${NAME}\n32,${NAME}\n`));
    await expect(rowOf(page, NAME)).toHaveCount(2);
    await show(page, 'Live');

    for (const { id, profile, first } of students)
      await test.step(`Monday: ${id} meets a goal and closes the tab`, async () => {
        const student = await openLab(await apply(profile, server.students, 'monday', id));
        await student.type(`echo of-${id} > ${first}`, 'node1');
        // The guard is not counted.
        await expect(rowOf(page, `${NAME} (${id})`)).toContainText('1 / 2');
        await expect(student.page.locator('.class-delivery')).toHaveText('All lab work sent');
        await student.page.close();
      });

    await server.kill();
    server = await startClassServer(file);
    await page.goto(server.instructor);
    await expect(page.locator('.live-activity')).toHaveText([/Two files.*1 \/ 2/, /Two files.*1 \/ 2/]);

    for (const { id, profile, first, next, points } of students)
      await test.step(`Tuesday: ${id} is approved and continues`, async () => {
        const waiting = await apply(profile, server.students, 'tuesday', id);
        const request = await waiting.getByText(/^Request \d+$/).innerText();
        await expect(page.locator('.join-requests li')).toContainText(`${NAME} (${id}) · ${request}`);
        await expect(waiting.locator('.class-bar')).toHaveCount(0);
        expect(await accessibilityProblems(page)).toEqual([]);
        await button(page, 'Approve').click();

        const student = await openLab(waiting);
        expect(await student.type(`tee ${next} < ${first}`, 'node1')).toContain(`of-${id}`);
        await expect(rowOf(page, `${NAME} (${id})`)).toContainText(points);
        await expect(waiting.locator('.class-delivery')).toHaveText('All lab work sent');
        await profile.close();
      });

    await slowDown(page);
    await show(page, 'Gradebook');
    await expect(page.locator('.gradebook tbody tr')).toHaveText([/31.*2 \/ 2/, /32.*1 \/ 2/], { timeout: 90_000 });
    await expect(page.locator('.class-toolbar .spinner')).toHaveCount(0);
    grades = String(await downloaded(button(page, 'Export CSV')));
  } finally {
    await server.kill();
  }
  expect(String(execFileSync(process.execPath, [COMMAND, 'grade', '--csv', '--jobs', '1', '--class', file]))).toBe(
    grades,
  );
});

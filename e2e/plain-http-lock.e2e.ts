import { expect, test } from '@playwright/test';
import { button, classroomAt } from './live-class';
import { Student } from './student';

const HOST = 'lock.classroom.test';

test.use({ ...classroomAt(HOST), locale: 'en-US' });

test('over plain HTTP, a browser whose lock is at the last version opens, and still has one writer', async ({
  page,
  context,
  baseURL,
}) => {
  const site = new URL(baseURL ?? '');
  site.hostname = HOST;

  await page.goto(`${site}favicon.svg`);
  expect(await page.evaluate(() => 'locks' in navigator)).toBe(false);
  await page.evaluate(async () => {
    const request = indexedDB.open('quorate.world', Number.MAX_SAFE_INTEGER);
    await new Promise((resolve) => request.addEventListener('success', resolve));
    request.result.close();
  });

  const first = new Student(page);
  await page.goto(`${site}#lab=first-cluster`);
  await first.focusTerminal('node1');
  await first.type('touch kept', 'node1');

  const second = new Student(await context.newPage());
  await second.page.goto(`${site}#lab=first-cluster`);
  await button(second.page, 'Work here').click();
  await expect(button(page, 'Work here')).toBeVisible();
  await second.focusTerminal('node1');

  await second.page.reload();
  await second.focusTerminal('node1');
  expect(await second.type('ls | tr a-z A-Z', 'node1')).toContain('KEPT');
});

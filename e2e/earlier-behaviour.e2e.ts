import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { chooseFile } from './released';
import { Student } from './student';

const AGENT = 'fence_apc_snmp -a 10.99.0.21 -c rack';

test('an old cluster tells once what it keeps, and can use current behaviour', async ({ page }) => {
  const student = new Student(page);
  const notice = page.getByRole('status').filter({ hasText: 'keeps earlier behaviour' });
  const reload = async () => {
    await student.waitUntilSaved();
    await page.reload();
    await student.waitForPrompt('deb1');
  };

  await student.open('en', { lab: 'first-cluster' });
  await expect(notice).toHaveCount(0);

  await student.menuItem('Open a backup');
  await chooseFile(page, 'Open a backup', 'test/released/1.2.0/library.json.gz');
  await expect(notice.getByText('Fence agents switch every plug')).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);

  await notice.getByRole('button', { name: 'Close' }).click();
  await reload();
  await expect(notice).toHaveCount(0);

  await (await student.menuItem('Earlier behaviour')).click();
  await notice.getByRole('button', { name: 'Use current behaviour' }).click();
  await expect(notice).toHaveCount(0);

  await reload();
  await student.focusTerminal('deb2');
  await student.type(`${AGENT} -n 1,3 -o off`, 'deb2');
  expect(await student.type(`${AGENT} -n 3 -o status`, 'deb2')).toContain('Status: ON');
  await expect(notice).toHaveCount(0);
});

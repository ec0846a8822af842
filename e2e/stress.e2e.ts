import { expect, test } from '@playwright/test';
import { axeOf } from './axe';
import { Student } from './student';

test('the stress test fills its matrix, names a cause, replays a cell and can be cancelled', {
  tag: '@everyday',
}, async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'fence-race' });
  await page.getByRole('button', { name: 'Faults', exact: true }).click();
  await page.getByRole('button', { name: 'Stress test', exact: true }).click();
  const panel = page.locator('.stress-panel');
  const run = panel.getByRole('button', { name: 'Run the stress test' });
  await run.click();
  await student.focusTerminal('node1');
  expect(await student.type('hostname', 'node1')).toContain('node1.example.com');
  await expect(panel).toHaveAttribute('data-phase', 'done', { timeout: 120_000 });

  await expect(panel.getByRole('button', { name: /web is killed, nothing found$/ })).toBeVisible();
  await panel.getByRole('button', { name: /, Split: node1 \| node2, failed$/ }).click();
  const details = panel.getByRole('region', { name: 'Split: node1 | node2' });
  await expect(details).toContainText(/web is active on several nodes at once.*no fence device/);
  const { violations } = await axeOf(page).include('.stress-panel').analyze();
  expect(violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')).toEqual([]);

  await details.getByRole('button', { name: 'Replay in the topology' }).click();
  const topology = page.locator('.topology-panel');
  await expect(page.locator('.playback-bar')).toContainText(/Split: node1 \| node2.*at the end/, { timeout: 60_000 });
  await expect(topology).toContainText('node1 and node2 run web at the same time');
  await page.getByRole('button', { name: 'Back to my cluster' }).click();
  await expect(topology).not.toContainText('node1 and node2 run web at the same time');

  await panel.getByRole('checkbox', { name: 'Include pairs of faults' }).check();
  await run.click();
  await panel.getByRole('button', { name: 'Cancel' }).click();
  await expect(panel).toHaveAttribute('data-phase', 'cancelled');
  await expect.poll(() => page.workers().length).toBe(1);
});

test('the search can be cancelled, and shows and replays what it finds', async ({ page }) => {
  test.slow();
  await new Student(page).open('en', { lab: 'fence-race' });
  await page.getByRole('button', { name: 'Faults', exact: true }).click();
  await page.getByRole('button', { name: 'Stress test', exact: true }).click();
  const search = page.locator('.stress-search');
  await page.getByRole('button', { name: 'Search deeper' }).click();
  await expect(search).toContainText(/\d+ of \d+ schedules tried, [1-9]/, { timeout: 60_000 });
  await page.getByRole('button', { name: 'Cancel the search' }).click();
  await expect(search).toContainText(/active on several nodes.*cancelled before a cure/, { timeout: 60_000 });
  await expect.poll(() => page.workers().length).toBe(1);

  await page.getByRole('button', { name: 'Search deeper' }).click();
  await expect(search).toHaveAttribute('data-phase', 'done', { timeout: 240_000 });
  await expect(search).toContainText(/web is active on several nodes at once.*This fault alone is enough/);
  const { violations } = await axeOf(page).include('.stress-search').analyze();
  expect(violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')).toEqual([]);
  await search.getByRole('button', { name: 'Replay in the topology' }).first().click();
  await expect(page.locator('.topology-panel')).toContainText('node1 and node2 run web at the same time', {
    timeout: 60_000,
  });
});

import { expect, test } from '@playwright/test';
import { Student } from './student';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const device = (node: string) =>
  `pcs stonith create kill-${node} fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=${node}.example.com:${node}`;

test('the test runs ahead in a pause, and its result is that of the work as it is when pressed', async ({ page }) => {
  const student = new Student(page);
  const result = page.locator('.exam-result');
  const press = () => page.getByRole('button', { name: 'Test my cluster' }).click();
  let started = 0;
  const runAhead = async (line: string) => {
    await student.focusTerminal('node1');
    await student.type(`${line}; crm_resource --wait; sleep 60`, 'node1');
    const before = started;
    await expect.poll(() => started, { timeout: 60_000 }).toBeGreaterThan(before);
    await expect.poll(() => page.workers().length, { timeout: 120_000 }).toBe(1);
  };
  await student.open('en', { lab: 'fence-race' });
  page.on('worker', () => started++);

  // This work would pass. The goals don't notice the constraint that follows, but the test does.
  await runAhead(`${device('node1')} pcmk_delay_base=5s; ${device('node2')}; pcs property set stonith-enabled=true`);
  await expect(page.locator('[data-exam]')).toHaveCount(0);
  await runAhead('pcs constraint location web avoids node1.example.com');
  await press();
  await expect(result).toHaveAttribute('data-exam', 'failed', { timeout: 60_000 });
  await expect(page.locator('[data-test-cause="found"]')).toBeVisible({ timeout: 120_000 });

  // The worker that has searched for the cause stays for a while, and a reload ends it.
  await expect(page.locator('.status-line')).toContainText('Saved');
  await page.reload();
  await runAhead('pcs constraint remove location-web-node1.example.com--INFINITY');
  const before = started;
  await press();
  await expect(result).toHaveAttribute('data-exam', 'passed', { timeout: 60_000 });
  expect(started).toBe(before);
});

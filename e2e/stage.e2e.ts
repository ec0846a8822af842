import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

test('a failover is one sentence and a strip, which opens into the timeline', { tag: '@everyday' }, async ({
  page,
}) => {
  const student = new Student(page);
  const sentence = page.locator('.topology-head strong');
  const timeline = page.locator('.timeline-panel');
  const toggle = page.getByRole('button', { name: 'Timeline' });
  await student.open('en', { address: './#cluster=pair' });
  await student.focusTerminal('host');
  await student.type('virsh destroy node1; sleep 60', 'host');
  await expect(sentence).toContainText('node2 took over after');
  await expect(timeline).toBeHidden();
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.getByRole('slider', { name: 'Time in the topology' }).click({ position: { x: 45, y: 16 } });
  await expect(sentence).toContainText('node1 is down');
  await page.getByRole('button', { name: 'Back to now' }).press('Enter');
  await expect(sentence).toContainText('node2 took over after');

  await toggle.press('Enter');
  await expect(timeline).toContainText('token timeout');
  await toggle.press('Enter');
  await expect(timeline).toBeHidden();

  await student.showDetails();
  await student.waitUntilSaved();
  await page.reload();
  await expect(page.getByRole('switch', { name: 'After a reboot' })).toBeVisible();
});

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 820, height: 1180 }, hasTouch: true, isMobile: true });

  test('a tablet has a whole terminal, and a phone tells of danger while it hides the picture', async ({ page }) => {
    const student = new Student(page);
    await student.open('en', { address: './#cluster=pair' });
    await student.focusTerminal('node1');
    const [, rows, columns] = /(\d+) (\d+)/.exec(await student.type('stty size', 'node1')) ?? [];
    expect(Number(rows)).toBeGreaterThanOrEqual(24);
    expect(Number(columns)).toBeGreaterThanOrEqual(80);
    await expect(page.locator('.lab-panel')).toBeInViewport();
    await expect(page.locator('.topology-panel')).toBeInViewport();

    await student.type('pcs property set stonith-enabled=false; sleep 5', 'node1');
    await student.type('iptables -A INPUT -p udp -j DROP; iptables -A OUTPUT -p udp -j DROP; sleep 30', 'node1');
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(page.locator('.topology-panel')).toBeHidden();
    await expect(page.getByRole('alert')).toContainText('at the same time');
    await expect(page.getByRole('button', { name: 'Menu' })).toBeInViewport({ ratio: 1 });
  });
});

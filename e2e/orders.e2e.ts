import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { illegibleTexts } from './legibility';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

test('split disks grow apart, and a discarded order tells what lost it', async ({ page }) => {
  test.slow();
  const student = new Student(page);
  await student.open('en', { address: '/#cluster=drbd' });
  const shelf = page.getByRole('region', { name: 'Orders' });
  await expect(shelf.getByRole('button', { name: /^On both/ })).toHaveCount(2, { timeout: 30_000 });

  await student.focusTerminal('node1');
  await student.type('pcs property set stonith-enabled=false; sleep 30', 'node1');
  await student.type('iptables -A INPUT -s node2 -j DROP; iptables -A OUTPUT -d node2 -j DROP; sleep 50', 'node1');
  await shelf.getByRole('button', { name: 'Stop customers' }).click();
  await expect(shelf.getByRole('button', { name: 'Start customers' })).toBeVisible();
  const branches = shelf.getByRole('button', { name: /^Only here/ });
  await expect(branches).toHaveCount(2);
  expect(await illegibleTexts(page)).toEqual([]);
  expect(await page.locator('.xterm-rows:visible > *').count()).toBeGreaterThanOrEqual(24);

  const doomed = await branches.last().locator('[data-order]').last().innerText();
  await student.focusTerminal('node2');
  expect(await student.type('ls /var/www/html/orders', 'node2')).toContain(doomed);

  await student.type('pcs cluster stop --force', 'node2');
  await student.focusTerminal('node1');
  await student.type('iptables -F', 'node1');
  await student.focusTerminal('node2');
  await student.type('drbdadm up r0; sleep 15; drbdadm disconnect r0', 'node2');
  await student.type('drbdadm connect --discard-my-data r0', 'node2');
  await student.focusTerminal('node1');
  await student.type('drbdadm connect r0; sleep 60', 'node1');

  const lost = shelf.getByRole('button', { name: /^Discarded with node2’s copy/ });
  await lost.getByText(doomed, { exact: true }).click();
  const card = page.getByRole('dialog', { name: 'Order' });
  await expect(card).toContainText(/Confirmed bynode2.*node2# drbdadm connect --discard-my-data r0/);
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(lost).toBeFocused();

  await page.locator('.topology-head').getByRole('button', { name: /list/i }).click();
  await expect(shelf.locator('[data-order]')).toHaveCount(0);
  await expect(lost.locator('..')).toContainText(doomed);
  await lost.press('Enter');
  await expect(card.getByRole('combobox')).toBeFocused();
});

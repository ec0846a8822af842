import { expect, type Page, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { illegibleTexts } from './legibility';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', locale: 'en-US' });

const ordersOn = (page: Page) => page.getByRole('region', { name: 'Orders' });
const customersOn = (page: Page) => page.getByRole('region', { name: 'Customers' });

test('split disks grow apart, and a discarded order tells what lost it', async ({ page }) => {
  test.slow();
  const student = new Student(page);
  await student.open('en', { address: '/#cluster=drbd' });
  const shelf = ordersOn(page);
  await expect(shelf.getByRole('button', { name: /^On both/ })).toHaveCount(2, { timeout: 30_000 });

  await student.focusTerminal('node1');
  await student.type('pcs property set stonith-enabled=false; sleep 30', 'node1');
  await student.type('iptables -A INPUT -s node2 -j DROP; iptables -A OUTPUT -d node2 -j DROP; sleep 50', 'node1');
  await page.getByRole('button', { name: 'Stop customers' }).click();
  await expect(page.getByRole('button', { name: 'Start customers' })).toBeVisible();
  await expect(shelf.getByRole('img', { name: /have diverged/ })).toBeVisible();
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

  await student.showDetails();
  await expect(customersOn(page)).toContainText('when they were stopped');
  await page.locator('.topology-head').getByRole('button', { name: /list/i }).click();
  await expect(shelf.locator('[data-order]')).toHaveCount(0);
  await expect(lost.locator('..')).toContainText(doomed);
  await lost.press('Enter');
  await expect(card.getByRole('combobox')).toBeFocused();
});

test('the costs of a split mirror are compared under new settings, and survive a reload', async ({ page }) => {
  const student = new Student(page);
  const orders = customersOn(page);
  const type = async (line: string) => {
    await student.focusTerminal('node1');
    return student.type(line, 'node1');
  };

  await student.open('en', { address: './#cluster=drbd', details: true });
  await expect(ordersOn(page)).toContainText('1002');
  expect(await type('ls /var/www/html/orders')).toContain('1002');
  await expect(page.getByText('The cluster is healthy').first()).toBeVisible();

  await type('pcs property set stonith-enabled=false');
  await type('iptables -A INPUT -s node2 -j DROP; iptables -A OUTPUT -d node2 -j DROP');
  await type('sleep 45');
  await expect(orders).toContainText(/[1-9]\d* are at risk/);
  await expect(orders).toContainText('None is lost.');

  await type('iptables -F; sleep 40');
  await type('pcs property set stonith-enabled=true');
  await student.showTime();
  await page.getByRole('button', { name: 'Repeat the fault' }).click();
  await expect(page.locator('[data-run="before"]')).toContainText(/[1-9]\d* at risk/, { timeout: 90_000 });
  await expect(page.locator('[data-run="after"]')).toContainText('· 0 orders lost');

  await orders.getByRole('button', { name: 'Stop customers' }).click();
  await type('true');
  await page.reload();
  await expect(orders).toContainText(/[1-9]\d* are at risk/);
  await expect(orders.getByRole('button', { name: 'Start customers' })).toBeVisible();
});

test('a lab shows its own orders, and has no customers', async ({ page }) => {
  await new Student(page).open('en', { lab: 'drbd-split-brain' });

  await expect(ordersOn(page)).toContainText('1003');
  await expect(page.getByRole('button', { name: /customers/ })).toHaveCount(0);
});

test('a lab’s orders appear with the answer, and stay in sight under a long storage table', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'torn-disk', details: true });
  await student.focusTerminal('node1');
  await student.type('sleep 5', 'node1');
  await expect(ordersOn(page)).toHaveCount(0);

  await student.type('lab answer gone 1004', 'node1');
  await expect(ordersOn(page)).toContainText('1003');

  await page.locator('button[data-subject=storage]').click();
  await expect(page.getByRole('table', { name: 'Storage' })).toBeInViewport();
  await expect(page.getByRole('group', { name: 'Orders', exact: true })).toBeInViewport({ ratio: 0.95 });
});

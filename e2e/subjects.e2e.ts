import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

test('a refused login, its repair and a reboot are drawn, except in a challenge', async ({ page }) => {
  const student = new Student(page);
  const refusal = page.getByRole('region', { name: 'Where did it stop?' });
  const portal = page.getByRole('table', { name: 'Storage' }).getByRole('row', { name: /^Portal/ });
  const reboot = page.getByRole('switch', { name: 'After a reboot' });
  await student.open('en', { lab: 'lvm', machine: 'node3', details: true });
  await student.focusTerminal('node4');
  await student.type('firewall-cmd --permanent --remove-service=iscsi-target; firewall-cmd --reload', 'node4');
  await student.focusTerminal('node2');
  await student.type('iscsiadm -m node -u; iscsiadm -m node -l', 'node2');
  await expect(refusal).toHaveAttribute('data-hop', 'firewall');
  await expect(portal).toContainText('blocked by a firewall');
  expect.soft(await accessibilityProblems(page)).toEqual([]);

  await student.chooseMode('Challenge');
  await expect(refusal).toBeHidden();
  await expect(reboot).toBeHidden();
  await expect(portal).not.toContainText('firewall');
  await student.chooseMode('Guided');

  await student.focusTerminal('node4');
  await student.type('firewall-cmd --add-service=iscsi-target', 'node4');
  await expect(portal).toContainText('reachable');
  await reboot.press('Space');
  const copy = page.getByRole('region', { name: 'After a reboot' });
  await expect(copy).toContainText('Firewall rule iscsi-target (node4)');
  expect.soft(await accessibilityProblems(page)).toEqual([]);
  await student.focusTerminal('node4');
  await student.type('firewall-cmd --runtime-to-permanent', 'node4');
  await expect(copy).not.toContainText('iscsi-target');
  await expect(copy).toHaveAttribute('data-copy', 'current');
});

test('DLM is drawn waiting for the fencing of the node that holds a lock', async ({ page }, info) => {
  const student = new Student(page);
  await student.open('en', { lab: 'gfs2', theme: 'dark', details: true });
  await student.focusTerminal('node1');
  for (const { command } of parseScript(readFileSync('labs/gfs2/solution.sh', 'utf8')))
    await student.type(command, 'node1');
  await student.type('sleep 20; pcs stonith disable kvm', 'node1');
  await student.focusTerminal('host');
  await student.type('virsh destroy node3; sleep 30', 'host');

  const locks = page.getByRole('row', { name: /^DLM locks/ });
  await expect(locks.locator('[data-machine=node1]')).toContainText('waits for fencing of node3');
  await expect(locks.locator('[data-machine=node3]')).toContainText('locks not released');
  await page.screenshot({ path: info.outputPath('dlm.png') });
  await expect(locks).toBeInViewport({ ratio: 0.95 });
  await expect(page.locator('.topology [data-resource=kvm]')).toContainText('disabled');
});

test('the orders that a failover lost are counted once the student has counted them, except in a challenge', async ({
  page,
}) => {
  const student = new Student(page);
  await student.open('en', { lab: 'pg-lost-orders', machine: 'host', details: true });
  const copy = page.locator('[data-role=node1]');
  await expect(copy).toContainText('Primary, stopped');
  await expect(copy).not.toContainText('commits');
  await student.focusTerminal('node2');
  await student.type('lab answer count 7', 'node2');
  await expect(copy).toContainText('7 commits missing on node2');
  await student.chooseMode('Challenge');
  await expect(copy).not.toContainText('commits');
});

test('a drill has no subjects, rebooted copy or refusals, even if they were on before it', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'iscsi', machine: 'node4', details: true });
  await page.getByRole('switch', { name: 'After a reboot' }).click();
  await expect(page.locator('.reboot-note')).toBeVisible();

  await page.goto('./#drill=805596-ogb9hnv2fvb4');
  await expect(page.locator('.goals-count')).toHaveText('0/2 pts', { timeout: 60_000 });
  // A drill draws its machines' names.
  const machine = (await page.locator('.terminal-panel:visible').first().getAttribute('data-machine')) ?? '';
  await student.focusTerminal(machine);
  expect(await student.type('curl nowhere; sleep 5', machine)).toContain('curl: (6)');
  await expect(page.locator('.topology-box')).toBeVisible();
  await expect(page.locator('.stage-bar, .subject-picture, .reboot-note, .refusal')).toHaveCount(0);
});

test('a guest is drawn where it runs, and so is a second copy', async ({ page }, info) => {
  const student = new Student(page);
  const rail = page.locator('.is-roles');
  await student.open('en', { lab: 'guest-twice', details: true });
  await expect(rail).toContainText('runs on node1');
  await page.screenshot({ path: info.outputPath('guest.png') });

  await student.focusTerminal('node2');
  await student.type('virsh create /etc/pacemaker/shop.xml; sleep 20', 'node2');
  await expect(rail).toContainText('runs on more than one node');
  await expect(page.locator('[data-role=node1]')).toContainText('Disk error');
  await page.screenshot({ path: info.outputPath('guest-twice.png') });
});

test('each subject offers only the controls of what it lights up', async ({ page }, info) => {
  await new Student(page).open('en', { address: './#cluster=san', details: true });
  // Each order is a button, and more arrive while the test counts.
  const controls = page.locator(
    '.topology-panel :is(a[href], button, input, select, summary, [tabindex="0"]):not([aria-label="Orders"] *, [tabindex="-1"]):visible',
  );

  for (const [subject, most] of Object.entries({ cluster: 36, fencing: 10, storage: 14, hypervisor: 11 })) {
    await page.locator(`button[data-subject=${subject}]`).click();
    await expect(
      page.locator(subject === 'cluster' ? '.disk.is-in-use' : `[data-subject=${subject}] .diagram-box`),
    ).toBeVisible();
    await page.screenshot({ path: info.outputPath(`${subject}.png`) });

    // The picture of storage has a plug for every cable.
    const counted = subject === 'storage' ? controls.and(page.locator(':not(.plug)')) : controls;
    expect.soft(await counted.count(), subject).toBeLessThanOrEqual(most);
  }
});

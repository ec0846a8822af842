import { expect, test } from '@playwright/test';
import { axeOf } from './axe';
import { LabColumn } from './lab-column';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const GUIDE = `# A floating address

The cluster has two nodes, castor (192.168.56.101) and pollux (192.168.56.102).

## Create it

    [root@castor ~]# pcs resource create vip IPaddr2 ip=192.168.56.200 nic=enp0s8 --wait

## Move it

    [root@pollux ~]# pcs node standby castor --wait

On the active node:

    $ ip -br address
`;

test('a hosts file and the table describe machines, which a link shares', async ({ page }) => {
  const student = new Student(page);
  await student.chooseSettings('en');
  await page.goto('./#sandbox');
  await page.getByRole('link', { name: /New sandbox/ }).click();

  const picture = page.getByRole('region', { name: 'Picture of the machines' });
  await page.getByLabel('Paste a hosts file').fill('172.20.1.1 ash.corp.test ash\n172.20.1.2 birch.corp.test birch\n');
  await expect(picture).toContainText('birch');

  const start = page.getByRole('button', { name: 'Start these machines' });
  const address = page.getByLabel('Machine 2, Card 1: Address');
  await address.fill('172.20.1.1');
  await expect(page.getByRole('alert')).toContainText(/Line \d+: .*172.20.1.1 is already in use/);
  await expect(start).toBeDisabled();

  await address.fill('172.20.1.7');
  await page.getByLabel('Machine 2, Card 1: Name').fill('ens192');
  await page.getByRole('button', { name: 'Add a disk' }).click();
  await page.getByLabel('Disk 1: Name').fill('vdb');
  await page.getByLabel('Prepare all machines').selectOption('cluster');
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(picture).toHaveAttribute('aria-busy', 'false');
  expect((await axeOf(page).include('main').analyze()).violations).toEqual([]);

  await address.fill('172.20.1.8');
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(address).toHaveValue('172.20.1.7');

  await start.click();
  await student.waitForPrompt('ash');
  await student.focusTerminal('birch');
  expect(await student.type('hostname; ip -br a; lsblk; pcs stonith fence ash', 'birch')).toMatch(
    /birch.corp.test.*ens192 +UP +172.20.1.7\/24.*vdb.*Node: ash fenced/s,
  );
});

test('a pasted guide stands beside its machines, also after a reload and a reset', async ({ page }) => {
  const student = new Student(page);
  await student.chooseSettings('en');
  await page.goto('./#machines');
  await page.getByLabel('Paste a hosts file').fill(GUIDE);
  await expect(page.getByLabel('Machine 1: Name')).toHaveValue('castor');
  await page.getByRole('button', { name: 'Start these machines' }).click();
  await student.waitForPrompt('castor');

  const step = page.locator('[aria-current=step]');
  await new LabColumn(page).openStep(1);
  await step.getByRole('button', { name: /Type/ }).click();
  await expect.poll(() => student.screen('castor')).toContain('IPaddr2');
  await page.locator('[data-machine=castor] .xterm-helper-textarea').press('Enter');
  await expect.poll(() => student.screen('castor')).toMatch(/'vip' is running on node 'castor'/);
  await new LabColumn(page).nextButton.click();

  await expect(page.getByText('Saved', { exact: true })).toBeVisible();
  await page.reload();
  await expect(step).toContainText('pcs node standby castor');
  await expect(step.getByRole('button', { pressed: true })).toHaveText('castor');
  await student.focusTerminal('pollux');
  expect(await student.type('pcs node standby castor --wait; pcs resource', 'pollux')).toMatch(/vip.*Started pollux/);
  await expect(step.getByRole('button', { pressed: true })).toHaveText('pollux');

  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menuitem', { name: /Start over/ }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /Start over/ })
    .click();
  await expect(page.locator('.topology-box')).not.toContainText('vip');
  await student.focusTerminal('pollux');
  expect(await student.type('pcs resource', 'pollux')).toContain('NO resources configured');
});

test('a run on such machines is shared by a link', async ({ page, browser }) => {
  const student = new Student(page);
  await student.chooseSettings('en');
  await page.goto('./#machines');
  await page.getByLabel('Machine 1: Name').fill('node1');
  await page.getByRole('button', { name: 'Start these machines' }).click();
  await student.focusTerminal('web2');
  await student.type('echo shared > note', 'web2');
  await student.focusTerminal('node1');

  const other = await student.shareRun(browser);
  await expect(other.page.getByRole('tab', { name: /web2/ })).toBeVisible();
  await other.page.context().close();
});

test('the form adds a PDU and what an installer leaves', async ({ page }) => {
  await new Student(page).chooseSettings('en');
  await page.goto('./#machines');

  await page.getByLabel('Installed from').selectOption('installer');
  await page.getByLabel('PDU address').fill('10.0.0.21');
  await expect(page.getByRole('region', { name: 'Picture of the machines' })).toContainText('PDU');

  await page.getByRole('button', { name: 'Start these machines' }).click();
  await expect(page.getByText('Outlet 2: web2')).toBeVisible({ timeout: 60_000 });
  await expect(page.getByText('Volume group cs_web1')).toBeVisible();
});

test('a PDU that fences is named once, and feeds the cords', async ({ page }, info) => {
  const student = new Student(page);
  await student.chooseSettings('en');
  await page.goto('./#machines');
  await page.getByLabel('Prepare all machines').selectOption('cluster');
  await page.getByLabel('PDU address').fill('10.0.0.21');
  await page.getByRole('button', { name: 'Start these machines' }).click();
  await student.waitForPrompt('web1', 90_000);
  await student.showDetails();
  await expect(page.locator('.fence-controller')).toContainText('10.0.0.21 PDU', { timeout: 90_000 });

  await page.getByText('Fencing', { exact: true }).first().click();

  await expect(page.locator('.lit-path')).toBeAttached({ timeout: 60_000 });
  await expect(page.locator('.drawing').getByText('10.0.0.21')).toHaveCount(1);
  await expect(page.locator('.rail-label', { hasText: 'Power' })).toBeVisible();
  await expect(page.locator('.drawing .cord')).toHaveCount(2);
  await page.screenshot({ path: info.outputPath('pdu.png') });
});

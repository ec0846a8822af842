import { devices, expect, type Page, test } from '@playwright/test';
import { textOf } from '../test/released/stored';
import { checkResults, downloaded, handIn, rowOf } from './class';
import { restoreStorage } from './released';
import { Shop } from './shop';
import { Student } from './student';

const backUp = async (page: Page) => downloaded(await new Student(page).menuItem('Download a backup'));

async function openFile(page: Page, file: Buffer | string, name = 'a.json.gz'): Promise<void> {
  const choosing = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Open a backup' }).click();
  await (await choosing).setFiles(typeof file === 'string' ? file : { name, mimeType: '', buffer: file });
}

test('half a challenge is finished in another profile and earns full points', async ({ page, browser }) => {
  const atSchool = new Student(page);
  await atSchool.open('en', { address: './#lab=first-cluster&mode=challenge&class' });
  await expect(page.locator('.lab-panel')).toContainText('What to do');
  await atSchool.focusTerminal('node1');
  await atSchool.type('pcs cluster setup hello node{1,2,3}.example.com --enable --start --wait=90', 'node1');
  await atSchool.type('pcs property set stonith-enabled=false', 'node1');
  const backup = await backUp(page);
  await page.close();

  const home = await browser.newPage();
  const atHome = new Student(home);
  await atHome.open('en');
  await openFile(home, backup);
  await expect(home.locator('.page-banner')).toContainText('You can continue this work and hand it in.');
  await atHome.focusTerminal('node1');
  await atHome.type('pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200 --wait=30', 'node1');
  await atHome.focusTerminal('host');
  await atHome.type('virsh destroy node1; sleep 20; virsh start node1; sleep 90', 'host');
  await atHome.waitForGoals();
  const { file } = await handIn(home, 'Kim');
  await checkResults(home, '#lab=first-cluster', { 'kim.json': file });
  await expect(rowOf(home, 'kim.json')).toHaveText(/Complete\D*(\d+) \/ \1\D.*challenge.*Continued from a backup/);
  await home.close();
});

test('a drill keeps its used hint in another profile, and can be handed in', async ({ page, browser }) => {
  const drill = '#drill=set-1-34-constraints-beginner';
  const student = new Student(page);
  await student.open('en', { address: `./${drill}&student=김민준`, machine: 'ulsan1' });
  await student.focusTerminal('ulsan1');
  await student.type('touch note', 'ulsan1');
  await page.getByRole('button', { name: 'Hint' }).first().click();
  const attempts = (of: Page) => of.evaluate(() => localStorage.getItem('quorate.drills'));
  await expect.poll(() => attempts(page)).toContain('"isHinted":true');
  const backup = await backUp(page);
  await page.close();

  const home = await browser.newPage();
  await new Student(home).open('en');
  await openFile(home, backup);
  await expect(home.locator('.page-banner')).toContainText('Backup restored');
  expect(await attempts(home)).toContain('"isHinted":true');
  await checkResults(home, drill, { 'kim.json': (await handIn(home, '김민준')).file });
  await expect(rowOf(home, 'kim.json')).toHaveAttribute('data-standing', 'open');
  await home.close();
});

test('both kinds of backup bring back the shop’s tiles, runbook, undo steps and screen', async ({ page, browser }) => {
  await restoreStorage(page, textOf('test/released/1.4.0', 'learner.storage.json.br'));
  await new Student(page).open('en');
  await expect(new Shop(page).survival).toContainText('1 of 10');
  const single = await backUp(page);
  await page.goto('./#skills');
  const all = await downloaded(page.getByRole('button', { name: 'Save all my work' }));
  await page.close();

  for (const [name, buffer] of Object.entries({ 'shop.json.gz': single, 'all.quorate.zip': all })) {
    const home = await browser.newPage();
    const shop = new Shop(home);
    await shop.student.open('en');
    await openFile(home, buffer, name);
    if (buffer === all) {
      await expect(home.locator('.work-report')).toContainText('Keep the shop open: restored', { timeout: 120_000 });
      await home.goto('./#lab=keep-shop-open');
    }

    await expect(shop.survival).toContainText('Changed since it survived 1 of 10', { timeout: 120_000 });
    await expect.poll(() => shop.student.screen('node1')).toContain('pcs cluster setup shop');
    await home.getByRole('button', { name: 'Undo' }).click();
    await expect(shop.survival).not.toContainText('Changed');
    await expect(home.getByRole('button', { name: 'Your runbook' })).toBeVisible();
    await home.close();
  }
});

test.describe('with Safari’s user agent', () => {
  test.use({ userAgent: devices['Desktop Safari'].userAgent });

  test('the first command brings a warning, and an old backup says that it doesn’t count', async ({ page }) => {
    const student = new Student(page);
    await student.open('en', { lab: 'first-cluster' });
    await expect(page.locator('.page-banner')).toHaveCount(0);
    await student.focusTerminal('node1');
    await student.type('touch note', 'node1');
    await expect(page.locator('.page-banner')).toContainText('after 7 days without a visit');
    await openFile(page, 'test/released/0.1.0/worlds/3-cluster.json.gz');
    await expect(page.locator('.page-banner').first()).toContainText('would not count');
    await expect(page.locator('.lab-title', { hasText: 'Your first cluster' })).toHaveCount(0);
  });
});

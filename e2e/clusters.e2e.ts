import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { downloaded } from './class';
import { Clusters } from './clusters';
import { Student } from './student';

const NAME = '월요일 <b>before</b> fencing 🧪';

test('a cluster is named, copied, left for a checkpoint and a lab, and comes back with its text', async ({ page }) => {
  const [student, clusters] = [new Student(page), new Clusters(page)];
  const type = async (line: string) => {
    await student.focusTerminal('node1');
    return student.type(line, 'node1');
  };
  await student.open('en', { address: './#cluster=pair' });
  await expect(clusters.switcher).toHaveText('Two nodes');
  await type('touch first');

  await clusters.enterName('Rename…', 'Mine');
  await clusters.enterName('Save a copy…', NAME);
  await expect(page.locator('.status-notice')).toContainText(NAME);
  await type('touch second');
  await expect(page.locator('.status-notice')).toHaveCount(0);

  await page.goto('./#cluster=trio');
  await expect(clusters.switcher).toHaveText('Three nodes with fencing');
  await student.waitForPrompt('node1');
  expect(await student.screen('node1')).not.toContain('touch first');

  await page.goBack();
  await expect(clusters.switcher).toHaveText('Mine');
  await page.goto('./#lab=first-cluster');
  await expect(clusters.switcher).toHaveText('My clusters');
  await student.waitUntilSaved();
  await page.reload();
  await clusters.expectNames(['Mine', 'Three nodes with fencing', NAME]);

  await clusters.switchTo('Mine');
  await expect.poll(() => student.screen('node1')).toMatch(/touch second.*Cluster reopened/s);
  await clusters.switchTo(NAME);
  await expect.poll(() => student.screen('node1')).not.toContain('touch second');
  await expect.poll(() => student.screen('node1')).toContain('touch first');
  expect(await type('echo first* second*')).toContain('first second*');

  await page.reload();
  await expect(clusters.switcher).toHaveText(NAME);
  await page.getByRole('button', { name: 'Undo' }).click();

  await clusters.choose('Delete…');
  await expect(page.getByRole('dialog')).toContainText(NAME);
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(clusters.switcher).toHaveText(NAME);

  await clusters.choose('Delete…');
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await expect(clusters.switcher).toHaveText('Mine');
  await clusters.expectNames(['Mine', 'Three nodes with fencing']);
  await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).not.toContain('echo first');
});

test('a backup adds a cluster with its text beside the one that has changed since', async ({ page }) => {
  const [student, clusters] = [new Student(page), new Clusters(page)];
  await student.open('en', { address: './#cluster=pair' });
  await student.focusTerminal('node1');
  await student.type('touch saved', 'node1');
  await page.goto('./#skills');
  const buffer = await downloaded(page.getByRole('button', { name: 'Save all my work' }));

  await page.locator('.site-workspace').click();
  await page.getByRole('button', { name: 'Undo' }).click();
  await student.focusTerminal('node1');
  await student.type('touch later', 'node1');

  const choosing = page.waitForEvent('filechooser');
  await (await student.menuItem('Open a backup')).click();
  await (await choosing).setFiles({ name: 'renamed.json', mimeType: '', buffer });
  await expect(page.locator('.work-report')).toContainText('Two nodes (2): added', { timeout: 60_000 });

  await page.locator('.site-workspace').click();
  await expect.poll(() => student.screen('node1')).toContain('touch later');
  await clusters.switchTo('Two nodes (2)');
  await expect.poll(() => student.screen('node1')).not.toContain('touch later');
  await expect.poll(() => student.screen('node1')).toContain('touch saved');
});

test('a cluster’s backup has its name, and a refused file opens nothing', async ({ page, browser }) => {
  const student = new Student(page);
  await student.open('en', { address: './#cluster=pair' });
  await new Clusters(page).enterName('Rename…', '부산 Monday: 1/2');
  const downloading = page.waitForEvent('download');
  await (await student.menuItem('Download a backup')).click();
  const download = await downloading;
  expect(download.suggestedFilename()).toMatch(/^quorate-부산-Monday-1-2-\d{8}-\d{4}\.json\.gz$/);

  const home = await browser.newPage({ locale: 'en' });
  const open = async (buffer: Buffer) => {
    const choosing = home.waitForEvent('filechooser');
    await home.locator('.work-buttons button').last().click();
    await (await choosing).setFiles({ name: 'one.json', mimeType: '', buffer });
  };
  await home.goto('./#skills');
  await open(Buffer.from('{}'));
  await home.getByRole('dialog').getByRole('button', { name: 'Close' }).last().click();
  await expect(home).toHaveURL(/#skills$/);

  await open(readFileSync(await download.path()));
  await expect(new Clusters(home).switcher).toHaveText('부산 Monday: 1/2');
});

test('on a phone, a long name leaves room for the top bar, and the Sandbox page lists it', async ({ page }) => {
  const [student, clusters] = [new Student(page), new Clusters(page)];
  const name = 'W'.repeat(200);
  const overflow = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  await student.open('en', { address: './#cluster=pair' });
  await student.focusTerminal('node1');
  await student.type('touch note', 'node1');
  await page.setViewportSize({ width: 360, height: 740 });

  await clusters.enterName('Rename…', name);
  await expect(clusters.switcher).toHaveText(name);
  await expect(page.getByRole('button', { name: 'Menu', exact: true })).toBeInViewport({ ratio: 1 });
  await expect(clusters.switcher).toBeInViewport({ ratio: 1 });

  await page.goto('./#sandbox');
  await expect(page.getByRole('list', { name: 'My clusters' })).toContainText(name);
  expect(await overflow()).toBeLessThanOrEqual(0);
  expect(await accessibilityProblems(page)).toEqual([]);
});

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { zipSync } from 'fflate';
import { axeOf } from './axe';
import { drop } from './drop';
import { Student } from './student';

const fixture = (name: string) => readFileSync(`test/integration/incidents/rehearsal/${name}`);

test.use({ viewport: { width: 1366, height: 768 } });

test('a dropped report becomes a copy that fails over', async ({ page }, info) => {
  const report = info.outputPath('report.zip');
  const files = { 'cib.xml': fixture('shop.xml'), 'corosync.conf': fixture('corosync.conf') };
  writeFileSync(report, zipSync({ report: { 'db-a': files } }));
  const sent: string[] = [];
  page.on('request', (request) => request.method() !== 'GET' && sent.push(request.url()));
  const student = new Student(page);
  await student.open('en', { address: './#cluster=pair' });
  await drop(page, report, { x: 600, y: 12 });
  await page.getByRole('button', { name: 'Rehearse this cluster' }).click();

  const notes = page.locator('.rehearsal');
  await expect(notes.getByRole('heading', { level: 1 })).toHaveText('Rehearsal of shop');
  await expect(notes).toContainText('ocf:acme:Ledger ledger');
  await expect(page.locator('.card[data-machine="db-b"]')).toContainText('front');
  await student.focusTerminal('db-a');
  await student.type('pcs resource update ledger datadir=/srv/new', 'db-a');
  await expect(notes.locator('[data-kind="added"]')).toContainText('value="/srv/new"');
  expect((await axeOf(page).include('.rehearsal').analyze()).violations).toEqual([]);

  await student.focusTerminal('host');
  await student.type('sleep 30; virsh destroy db-b; sleep 60', 'host');
  await expect(page.getByRole('button', { name: 'front: started, on db-a' })).toBeVisible();
  await student.focusTerminal('db-a');
  expect(await student.type('pcs resource; pcs stonith history', 'db-a')).toMatch(
    /Promoted: \[ db-a.*reboot of db-b.shop.example successful/s,
  );

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    notes.getByRole('button', { name: 'Download the CIB patch' }).click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8')).toContain('/srv/new');
  await page.reload();
  await expect(notes.locator('[data-kind="added"]')).toContainText('value="/srv/new"');
  expect(sent).toEqual([]);
});

import { expect, test } from '@playwright/test';
import { axeOf } from './axe';
import { Student } from './student';

test.use({ actionTimeout: 15_000 });

test('the reference opens from the palette and is searched, and a stored setting raises a notice', {
  tag: '@everyday',
}, async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'wordpress' });
  await student.focusTerminal('node1');
  await student.type('echo PCSD_SSL_CERT_SYNC_ENABLED=true >> /etc/sysconfig/pcsd; systemctl restart pcsd', 'node1');
  await expect(page.locator('.status-notice')).toContainText(/PCSD_SSL_CERT_SYNC_ENABLED .* is not simulated/);

  await page.locator('.status-notice').click();
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('combobox')).toBeFocused();
  await page.keyboard.type('what is simulated');
  await page.keyboard.press('Enter');
  const panel = page.locator('.support');
  await panel.getByRole('searchbox').fill('scsi-target-utils');
  await expect(panel.getByRole('row', { name: /Package/ })).toContainText(/install targetcli.*Not simulated/);
  expect((await axeOf(page).include('.support').analyze()).violations).toEqual([]);
  await panel.getByRole('combobox').selectOption('works');
  await expect(panel.getByRole('status')).toHaveText('No results.');
});

import { expect, test } from '@playwright/test';
import { axeOf } from './axe';
import { Student } from './student';

test('a LUN in the topology shows who has it, with which key, and who sees an old partition table', async ({
  page,
}) => {
  const student = new Student(page);
  await student.open('en', { lab: 'lvm', machine: 'node3', details: true });
  const showCluster = () => page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await showCluster();
  await student.focusTerminal('node1');
  const lun = page.getByRole('button', { name: /^sdb/ });
  await expect(lun).toHaveAccessibleDescription(/node1 attached, node2 attached/);

  await student.type('parted -s /dev/sdb mklabel gpt mkpart data 0% 100%; vgcreate vg /dev/sdb1', 'node1');
  await student.type('lvcreate -n web -L 1G vg; mkfs.xfs -q /dev/vg/web; mount /dev/vg/web /mnt', 'node1');
  await student.type(
    'dnf -qy install sg3_utils; sg_persist -noI -S abc1 /dev/sdb; sg_persist -noR -T 5 -K abc1 /dev/sdb',
    'node1',
  );
  await expect(lun).toHaveAccessibleDescription(/node1 mounted, node2 blocked from writing/);
  await expect(lun).toContainText('abc1');

  await lun.press('Enter');
  const panel = page.getByRole('complementary', { name: 'Disk sdb' });
  await expect(panel).toContainText(/VG vg.*web 1G xfs/);
  await expect(panel.locator('[data-viewer=node1]')).toContainText(/holds the reservation.*→ \/mnt/);
  const other = panel.locator('[data-viewer=node2]');
  await expect(other).toContainText('older partition table');
  expect(
    (await axeOf(page).include('.topology-panel').analyze()).violations.filter(
      ({ impact }) => impact === 'serious' || impact === 'critical',
    ),
  ).toEqual([]);
  await student.focusTerminal('node2');
  await student.type('partprobe /dev/sdb', 'node2');
  await expect(other).toContainText('sdb1');
  await expect(other).not.toContainText('older partition table');

  await expect(page.locator('.status-line')).toContainText('Saved');
  await page.reload();
  await showCluster();
  await expect(lun).toHaveAccessibleDescription(/node1 mounted, node2 blocked from writing/);
});

test('a bad fstab ends in emergency mode, and undo leads back', async ({ page }) => {
  const student = new Student(page);
  await student.open('en');
  await student.focusTerminal('node1');
  await page.keyboard.type('echo /dev/sda1 /data xsf defaults >> /etc/fstab; reboot\n');
  await expect.poll(() => student.screen('node1'), { timeout: 60_000 }).toContain('Give root password for maintenance');
  await page.getByRole('button', { name: /^Undo/ }).click();
  await student.focusTerminal('node1');
  expect(await student.type('grep -c xsf /etc/fstab', 'node1')).toMatch(/\n0\n/);
});

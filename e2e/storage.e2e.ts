import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { expandRanges, parseScript } from '../src/simulation/scripts/script';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

test('a pulled cable moves the writes to the other path, and each part tells its facts', async ({ page }, info) => {
  const student = new Student(page);
  const parts = page.getByRole('toolbar', { name: 'Storage' });
  const device = (name: string) => parts.getByRole('button', { name: new RegExp(`^Device ${name}: .*node1`) });
  await student.open('en', { lab: 'multipath' });
  await expect(device('sdb')).toHaveAttribute('data-look', 'used');
  await expect(page.locator('.stage-bar')).toHaveCount(0);

  for (const { machine, command } of expandRanges(parseScript(readFileSync('labs/multipath/solution.sh', 'utf8')))) {
    await student.focusTerminal(machine);
    await student.type(command, machine);
  }

  const plug = page.getByRole('button', { name: /node4.*\(eth1 / });
  await plug.click();
  await student.focusTerminal('node2');
  await student.type('sleep 25', 'node2');
  await expect(device('sdb')).toHaveAttribute('data-look', 'failed');
  await expect(device('sdc')).toHaveAttribute('data-look', 'used');
  await expect(page.locator('.topology-head')).toContainText('One path is down');
  await expect(page.locator('.drawing [data-machine].card')).toHaveCount(4);
  await page.screenshot({ path: info.outputPath('one-path.png') });

  await parts.locator('[tabindex="0"]').focus();
  await page.keyboard.press('ArrowRight');
  await expect(device('sdc')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('complementary', { name: 'Device sdc' })).toContainText('lsblk /dev/sdc');
  await page.screenshot({ path: info.outputPath('selected.png') });
  expect(await accessibilityProblems(page)).toEqual([]);

  await plug.click();
  await student.focusTerminal('node2');
  await student.type('sleep 25', 'node2');
  await expect(device('sdb')).not.toHaveAttribute('data-look', 'failed');

  await page.getByRole('button', { name: 'Details', exact: true }).click();
  await expect(page.getByRole('table', { name: 'Storage' })).toBeVisible();
  await expect(device('sdc')).toBeInViewport();
  await page.screenshot({ path: info.outputPath('details.png') });
});

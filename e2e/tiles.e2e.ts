import { expect, type Page, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { LabColumn } from './lab-column';
import { type Language, Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const SLOW = { timeout: 120_000 };

const device = (node: string) =>
  `pcs stonith create kill-${node} fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=${node}.example.com:${node}`;

async function openRace(page: Page, delayed: string, language: Language, theme?: 'dark'): Promise<Student> {
  const student = new Student(page);
  await student.open(language, { lab: 'fence-race', theme });
  await student.focusTerminal('node1');

  for (const node of ['node1', 'node2'])
    await student.type(`${device(node)}${node === delayed ? ' pcmk_delay_base=5s' : ''}`, 'node1');
  await student.type('pcs property set stonith-enabled=true; crm_resource --wait', 'node1');

  await student.showWholeText();
  return student;
}

test('a lost fence race can be played although a goal is open, and its card outlasts an experiment', async ({
  page,
}, info) => {
  const student = await openRace(page, 'node2', 'en');
  const column = new LabColumn(page);
  const points = column.result.locator('.score-total');
  const card = column.pane.locator('[data-card]').first();

  await column.runTest('failed');
  await expect(column.tile('A cut link')).toHaveAccessibleName('A cut link, node1 was fenced, Failed');
  await expect(page.locator('.playback-bar')).toBeHidden();
  await column.watchFailure();
  await expect(column.result.locator('.tile[data-state="passed"]')).toHaveCount(0);
  await expect(points).toContainText('2 / 6 points');

  await column.findCause();
  await expect(card).toContainText('kill-node2');
  await expect(column.result.locator('.tile[data-state="failed"]').last()).toBeInViewport();
  await expect(card).toBeInViewport({ ratio: 1 });
  await page.screenshot({ path: info.outputPath('lost.png') });
  expect(await accessibilityProblems(page)).toEqual([]);

  await test.step('node2 is switched off by hand, and that is undone', async () => {
    await student.focusTerminal('host');
    await student.type('virsh destroy node2; sleep 5', 'host');
    await expect.poll(() => page.locator('[data-goal][data-verdict="met"]').count(), SLOW).toBeLessThan(2);
    await expect(card).toContainText('kill-node2');
    await expect(points).toContainText('2 / 6 points');

    await page.getByRole('button', { name: /^Undo/ }).first().click();
    await expect.poll(() => student.screen('host')).toContain('Undone');
    await expect(card).toContainText('kill-node2');
  });

  await test.step('after a reload, a tile still plays', async () => {
    await student.waitUntilSaved();
    await page.reload();
    await column.button('See the result').click();
    await column.tile('A network split').click();
    await expect(page.locator('.playback-bar')).toHaveAttribute('data-failed', 'true', SLOW);
  });
});

test('a pass is its tiles, and the keyboard plays each', async ({ page }, info) => {
  await openRace(page, 'node1', 'ko', 'dark');
  const column = new LabColumn(page);

  await column.runTest('passed');
  await expect(column.result.locator('.tile[data-state="passed"]')).toHaveCount(5);
  await expect(column.pane).toHaveCount(0);
  await page.screenshot({ path: info.outputPath('passed.png') });
  expect(await accessibilityProblems(page)).toEqual([]);

  await column.tile('링크 단절').focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.locator('.playback-bar')).toContainText('internal 네트워크 전체와 단절');
  await expect(column.tile('케이블 분리')).toHaveAttribute('aria-current', 'true');
  await expect(column.tile('케이블 분리')).toBeFocused();

  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator('.small-switch').getByRole('button', { name: '실습' }).click();
  await expect(column.tile('링크 단절')).toBeInViewport({ ratio: 1 });
  await page.screenshot({ path: info.outputPath('phone.png') });
});

test('a machine that is off only in the played copy still has its shell', async ({ page }) => {
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open('en', { lab: 'priority-fencing' });
  await student.focusTerminal('node1');
  await student.type('pcs resource meta web priority=10; pcs property set priority-fencing-delay=15s', 'node1');
  await student.type('pcs stonith update fence pcmk_delay_base=; crm_resource --wait', 'node1');
  await student.showWholeText();

  await column.runTest('failed');
  await expect(column.tile('A cut link').first()).toHaveAccessibleName(/node2 was fenced/);
  await column.tile('A cut link').first().click();
  await expect(page.getByText('This is a copy, at the moment of failure.')).toBeVisible(SLOW);

  await student.focusTerminal('node2');
  expect(await student.type('echo "on $(hostname -s)"', 'node2')).toContain('on node2');
});

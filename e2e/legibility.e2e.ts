import { expect, test } from '@playwright/test';
import { LabScreen, TEST_MS } from './lab-screen';
import { illegibleTexts } from './legibility';

test.use({ viewport: { width: 1366, height: 768 } });

for (const count of [2, 7, 16])
  test(`a failover among ${count} machines is legible`, async ({ page }) => {
    const screen = new LabScreen(page);
    const { student } = screen;
    const hosts = Array.from({ length: count }, (_, at) => `172.20.1.${at + 11} srv${at + 1}\n`);
    await student.chooseSettings('en', 'light', true);
    await page.goto('./#machines');
    await page.getByLabel('Paste a hosts file').fill(hosts.join(''));
    await expect(page.getByLabel(`Machine ${count}: Name`)).toHaveValue(`srv${count}`);
    await page.getByLabel('Machine 2, Card 1: Name').fill('ens192');
    await page.getByLabel('Prepare all machines').selectOption('cluster');
    await page.getByRole('button', { name: 'Start these machines' }).click();
    await student.waitForPrompt('srv1', TEST_MS);

    await student.focusTerminal('srv1');
    expect(await student.type('pcs resource create vip IPaddr2 ip=172.20.1.200 --wait', 'srv1')).toContain('running');
    await screen.cutPower(String(await screen.holderOf('vip')));
    await expect(screen.headline()).toContainText('vip failed over', { timeout: 120_000 });
    await page.keyboard.press('Alt+p');

    for (const size of ['column', 'window']) {
      if (size === 'window') await page.keyboard.press('Alt+m');
      await screen.expectLegible(size);
    }
    if (count === 2) await expect(screen.plugs().getByText('ens192')).toBeVisible();
  });

test('the check finds text that is small, scaled down, cut off or covered', async ({ page }) => {
  await page.setContent(`<main class="page">
    <p>fine</p>
    <p style="font-size: 11px">small</p>
    <p style="zoom: 0.5">scaled</p>
    <p style="width: 12px; overflow: hidden">long</p>
    <p style="position: relative">under<i style="position: absolute; inset: 0; background: red"></i></p>
  </main>`);
  expect(await illegibleTexts(page)).toEqual([
    '11 px: "small" in page',
    '8 px: "scaled" in page',
    'cut off: "long" in page',
    'covered: "under" in page',
  ]);
});

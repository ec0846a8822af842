import { test } from '@playwright/test';
import { textOf } from '../test/released/stored';
import { LabColumn } from './lab-column';
import { expect, PATIENCE_MS, restoreStorage } from './released';
import { Shop } from './shop';

test.use({ locale: 'en-US' });
test.describe.configure({ timeout: 3 * PATIENCE_MS });

test('1.4.0 learner: the tiles of two tests and a closed notice come back', async ({ page }) => {
  const { student, survival, tiles } = new Shop(page);
  const column = new LabColumn(page);
  await restoreStorage(page, textOf('test/released/1.4.0', 'learner.storage.json.br'));

  await test.step('the shop’s mark, which the home page shows without the engine', async () => {
    await page.route(/worker/, () => {});
    await page.goto('./#home');

    await expect(page.getByText('Changed since it survived 1 of 10.')).toBeVisible();
    await expect(page.locator('.tile')).toHaveCount(10);

    await page.goto('favicon.svg');
    await page.unrouteAll();
  });

  await test.step('the shop’s own test', async () => {
    await page.goto('./#lab=keep-shop-open');

    await expect(survival).toHaveText('Changed since it survived 1 of 10.');
    await expect(tiles.first()).toContainText('back in 11 s');
    await expect(tiles.nth(1)).toContainText('stayed closed');
  });

  await test.step('trials that ran while a goal was open', async () => {
    await page.goto('./#lab=fence-race');
    await column.button('See the result').click();

    await expect(column.tile('A cut link')).toContainText('node1 was fenced');
    await expect(column.result).toContainText('The tiles earn points once the goals are met.');
  });

  await test.step('a lab that was begun in 1.2.0 goes on', async () => {
    await page.goto('./#lab=torn-disk');
    await expect.poll(() => student.screen('node1')).toContain('continued');
  });
});

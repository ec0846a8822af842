// test/integration/room/names checks every cluster on the layout's data. These confirm that the browser draws it so.
import { expect, type Page, test } from '@playwright/test';
import { nameWidth } from '../src/pages/student/topology/layout/name-width';
import { accessibilityProblems } from './axe';
import { LabScreen } from './lab-screen';

const CLUSTERS = [
  ['apache', ['ha_lvm_group', 'nfs_iscsi_group', 'ha_httpd', '/home/lvm_directory', '/var/www/html', 'lv_httpd']],
  ['sites', ['booth-booth-group', 'web', 'webticket']],
] as const;

/** The names in the drawing that are shortened, broken over two lines or clipped. */
const cutNames = (page: Page) =>
  page.locator('.drawing :is(.card-name, .chip-name, .part > span, .disk b, .site-name strong)').evaluateAll((names) =>
    names.flatMap((name) => {
      const text = name.textContent ?? '';
      const isBroken = name.getBoundingClientRect().height > 1.3 * Number.parseFloat(getComputedStyle(name).lineHeight);
      return text.includes('…') || isBroken || name.scrollWidth > name.clientWidth ? text : [];
    }),
  );

for (const [width, height, language] of [
  [1280, 720, 'en'],
  [1366, 650, 'ko'],
] as const)
  for (const [cluster, names] of CLUSTERS)
    test(`${cluster} has whole names at ${width}×${height} (${language})`, async ({ page }, info) => {
      const screen = new LabScreen(page);
      await page.setViewportSize({ width, height });
      await screen.student.open(language, { address: `./#cluster=${cluster}` });

      for (const name of names) await expect(screen.picture().getByText(name).first()).toBeInViewport({ ratio: 1 });
      expect(await cutNames(page)).toEqual([]);
      await page.screenshot({ path: info.outputPath('picture.png') });
    });

test('a row’s stack opens by keyboard, and closes again', async ({ page }, info) => {
  const screen = new LabScreen(page);
  const layers = (kind: string) => screen.picture().locator(`[data-layer=${kind}]`);
  await page.setViewportSize({ width: 1280, height: 720 });
  await screen.student.open('en', { address: './#cluster=apache' });
  await expect(layers('mount')).toHaveCount(3);
  await expect(layers('device')).toHaveCount(0);
  expect(await accessibilityProblems(page)).toEqual([]);

  await layers('mount').filter({ hasText: '/nfs-share' }).press('Enter');
  await expect(layers('volume').first()).toHaveText('lv_nfs');
  await expect(layers('mount').filter({ hasText: '/nfs-share' })).toBeFocused();
  expect(await cutNames(page)).toEqual([]);
  await page.screenshot({ path: info.outputPath('open.png') });

  await page.getByRole('complementary').getByRole('button', { name: 'Close' }).click();
  await expect(layers('device')).toHaveCount(0);
});

test('four nodes that are split in halves fit above the time controls', async ({ page }, info) => {
  const screen = new LabScreen(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await screen.student.open('en', { address: './#cluster=lvm&present' });
  await page.getByRole('button', { name: 'Faults', exact: true }).click();
  await page.getByRole('button', { name: 'Split into halves' }).click();
  await expect(screen.picture().getByText('no quorum').first()).toBeVisible();
  await page.keyboard.press('Alt+p');

  await page.screenshot({ path: info.outputPath('split.png') });
  await screen.expectStageFit('split');
  await screen.expectLegible('split');
});

test('the layout knows the font’s widths', async ({ page }) => {
  const letters = Array.from({ length: 94 }, (_, at) => String.fromCharCode(33 + at));
  const samples = [400, 500, 650, 700].flatMap((weight) => letters.map((letter) => ({ letter, weight })));
  await new LabScreen(page).student.open('en', { address: './#cluster=pair' });

  const widths = await page.evaluate(async (all) => {
    const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;
    await document.fonts.load('1000px "Quorate Sans"');
    return all.map(({ letter, weight }) => {
      context.font = `${weight} 1000px "Quorate Sans"`;
      return context.measureText(letter).width;
    });
  }, samples);

  const spareOf = ({ letter, weight }: (typeof samples)[number], at: number) =>
    nameWidth(letter, weight, 1000) - (widths[at] ?? 0);
  expect(samples.filter((sample, at) => spareOf(sample, at) < -1 || spareOf(sample, at) > 12)).toEqual([]);
});

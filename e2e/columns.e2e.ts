// The terminal has 80 columns, whatever is open. One page opens many worlds, since loading it is the slow part.

import { expect, test } from '@playwright/test';
import { CHAPTERS } from '../src/lab/worlds/chapters';
import { CLUSTER_IDS } from '../src/lab/worlds/practice-clusters';
import { labIds } from '../tools/lab-ids';
import { LabScreen } from './lab-screen';

const PROJECTOR = { width: 1280, height: 720 };
const SCREENS = [PROJECTOR, { width: 1366, height: 650 }];
const LABS_PER_PAGE = 25;

test.use({ viewport: PROJECTOR });

async function expectColumns(screen: LabScreen, what: string): Promise<void> {
  const { page, student } = screen;
  for (const size of SCREENS) {
    await page.setViewportSize(size);
    // The terminal follows its panel, which follows the window a frame later.
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    await page.waitForFunction(() => {
      const [panel, cells] = ['.terminal-panel', '.xterm-screen'].map((selector) =>
        [...document.querySelectorAll(selector)].find((each) => each.checkVisibility()),
      );
      const spare = (panel?.clientWidth ?? 0) - (cells?.clientWidth ?? 0);
      return spare > 0 && spare < 40;
    });
    await expect.poll(() => student.columns(), `${what} at ${size.width} px`).toBeGreaterThanOrEqual(80);
  }
}

test('in every checkpoint and Sandbox cluster', async ({ page }) => {
  const screen = new LabScreen(page);
  const rows = page.locator('.xterm-rows:visible');
  await screen.student.open('en');

  for (const id of [...Object.keys(CHAPTERS), ...CLUSTER_IDS]) {
    // The next cluster has opened when this text is gone.
    await expect(rows).toContainText(/[#$]\s*$/);
    await page.locator('.terminal-panel:visible .xterm-helper-textarea').pressSequentially('#left');
    await expect(rows).toContainText('#left');
    await page.goto(`./#cluster=${id}`);
    await expect(page.locator('.xterm-rows', { hasText: '#left' })).toHaveCount(0);
    await expect(page.locator('.work-loading')).toHaveCount(0);
    await expect(page.locator('.lab-panel')).toHaveCount(Object.hasOwn(CHAPTERS, id) ? 0 : 1);
    await screen.inBothLanguages(() => expectColumns(screen, id));
  }
});

const LABS = labIds();

for (let from = 0; from < LABS.length; from += LABS_PER_PAGE) {
  const labs = LABS.slice(from, from + LABS_PER_PAGE);

  test(`in the labs from ${labs[0]} to ${labs.at(-1)}`, async ({ page }) => {
    const screen = new LabScreen(page);
    await screen.student.open('en');

    for (const id of labs) {
      await page.goto(`./#lab=${id}`);
      await expect.poll(() => page.evaluate(() => history.state?.lab)).toBe(id);
      await screen.inBothLanguages(() => expectColumns(screen, id));
    }
  });
}

for (const address of ['cluster=apache', 'cluster=trio', 'lab=first-cluster'])
  test(`when presenting ${address}`, async ({ page }, info) => {
    const screen = new LabScreen(page);
    await screen.student.open('en', { address: `./#${address}&present` });

    await expect(page.locator('.xterm-rows:visible')).toHaveCSS('font-size', /^20/);
    await expect.poll(() => page.locator('.xterm-rows:visible > *').count()).toBeGreaterThanOrEqual(20);
    await page.screenshot({ path: info.outputPath('presenting.png') });
    await expectColumns(screen, address);
  });

import { expect, test } from '@playwright/test';
import { SHOP_LAB } from '../src/course/shop';
import { accessibilityProblems } from './axe';
import { checkResults, handIn, rowOf } from './class';
import { startClassServer } from './class-server';
import { LabColumn } from './lab-column';
import { button, rowOf as rowOfStudent, show } from './live-class';
import { Shop, STAGES } from './shop';

test.use({ viewport: { width: 1366, height: 768 } });

const SLOW = { timeout: 120_000 };
const [FIRST_STAGE = []] = STAGES;

test('a learner sees a disaster, survives it, and finds the same shop after other work', async ({ page }, info) => {
  const shop = new Shop(page);
  const { student, panel, tiles, survival } = shop;
  await student.open('en', { lab: SHOP_LAB });
  await expect(panel).toContainText('192.168.90.200');

  await shop.test();
  await expect(survival).toHaveText('It survives 0 of 10 faults.');
  await expect(tiles.first()).toHaveAttribute('data-state', 'failed');
  await expect(panel.locator('[data-state="locked"]')).toHaveCount(9);
  await expect(page.getByRole('region', { name: 'Findings' }).locator('.trial-failed')).toBeVisible();
  await page.screenshot({ path: info.outputPath('findings.png') });
  await new LabColumn(page).watchFailure();
  expect(await accessibilityProblems(page)).toEqual([]);

  await test.step('a hint, and the chapter beside the shop', async () => {
    await panel.getByRole('button', { name: 'Hint', exact: true }).click();
    await expect(page.locator('.hints > li')).toHaveCount(1, SLOW);

    await panel.getByRole('link', { name: 'Read “Resources and groups”' }).click();
    await expect(page.getByRole('heading', { name: 'Groups', exact: true })).toBeVisible(SLOW);
    await page.goBack();
  });

  await shop.build(FIRST_STAGE);
  await expect(survival).toHaveText('Changed since it survived 0 of 10.');
  await shop.test();
  await expect(tiles.first()).toHaveAccessibleName(/back in \d+ s.*, Passed/);
  await expect(tiles.nth(1)).toHaveAttribute('data-state', 'failed');
  await expect(panel.getByRole('button', { name: 'Up next: Your first cluster in a minute' })).toBeVisible();
  await page.screenshot({ path: info.outputPath('one-survived.png') });

  await test.step('another lab, a sandbox and a chapter’s terminal leave it alone', async () => {
    await page.goto('./#lab=acl');
    await expect(page.locator('.step-progress')).toBeVisible(SLOW);
    await page.goto('./#cluster=trio');
    await expect(page.locator('.card[data-machine="node3"]')).toHaveAttribute('data-state', 'member', SLOW);
    await page.goto('./#course=drbd');
    await page.locator('.command button').first().click();
    await expect(page.locator('.xterm').first()).toBeVisible(SLOW);

    await page.goto(`./#lab=${SHOP_LAB}`);
    await expect(survival).toHaveText('It survives 1 of 10 faults.', SLOW);
    await shop.enter({ machine: 'node1', command: 'pcs status' });
    expect(await student.screen('node1')).toContain('Cluster name: shop');
    await student.waitUntilSaved();
  });

  await test.step('the home page has the tiles, even without the engine', async () => {
    await page.goto('./favicon.svg');
    await page.route(/worker/, () => {});
    await page.goto('./#home');
    await expect(page.getByText('It survives 1 of 10 faults.')).toBeVisible();
    await expect(page.locator('.tile')).toHaveCount(10);
    await expect(page.getByRole('link', { name: 'Split brain and fencing' })).toHaveAttribute('href', '#track');
    await page.screenshot({ path: info.outputPath('home.png') });
  });
});

test('an unfinished shop gives a runbook, and earns part of the points', async ({ page, baseURL }) => {
  const shop = new Shop(page);
  await shop.student.open('en', { lab: SHOP_LAB });
  await shop.build(FIRST_STAGE);
  await shop.test();

  await shop.panel.getByRole('button', { name: 'Your runbook' }).click();
  await expect(page.getByRole('dialog')).toContainText('survived the first fault', SLOW);
  await expect(page.getByRole('dialog').locator('pre')).toContainText('node1# pcs cluster setup shop');
  await page.keyboard.press('Escape');

  const { file } = await handIn(page, 'Kim');
  const [, points, of] = /(\d+) (?:of|\/) (\d+)/.exec(await page.locator('.hand-in [role="status"]').innerText()) ?? [];
  expect(Number(points)).toBeGreaterThan(0);
  expect(Number(points)).toBeLessThan(Number(of));

  await checkResults(page, `${baseURL}#lab=${SHOP_LAB}`, { 'kim.json': file });
  await expect(rowOf(page, 'kim.json')).toContainText(new RegExp(`${points} ?/ ?${of}`));
});

test('an instructor assigns the shop, sees the open disaster, and gets its grade', async ({ page, browser }, info) => {
  const server = await startClassServer(info.outputPath('class.db'));
  const shop = new Shop(await browser.newPage());

  try {
    await page.goto(server.instructor);
    await show(page, 'Course');
    await button(page, 'New course').click();
    await page.getByLabel('Add a lab').selectOption(SHOP_LAB);
    await expect(page.locator('.composer-day li')).toHaveCount(1);
    await show(page, 'Live');

    await shop.page.goto(server.students);
    await shop.page.getByRole('dialog').getByLabel('Your name').fill('Ann');
    await shop.page.keyboard.press('Enter');
    await shop.page.locator('.syllabus').getByText('Keep the shop open').last().click(SLOW);
    await expect(shop.panel).toBeVisible(SLOW);
    await shop.build(FIRST_STAGE);
    await shop.test();
    await expect(rowOfStudent(page, 'Ann')).toContainText('Apache hangs', SLOW);

    await handIn(shop.page);
    await show(page, 'Gradebook');
    await expect(page.locator(`td[data-lab="${SHOP_LAB}"]`)).toHaveText(/[1-9]\d* \/ \d+/, SLOW);
  } finally {
    await shop.page.context().close();
    await server.kill();
  }
});

test('all ten tiles fit in Korean, and work by keyboard and on a phone', async ({ page }, info) => {
  test.slow();
  const shop = new Shop(page);
  await shop.student.open('ko', { lab: SHOP_LAB });
  await shop.build(STAGES.flat());
  await shop.test();

  await expect(shop.survival).toHaveText('완료: 장애 10가지를 모두 견딥니다.');
  await expect(shop.tiles).toHaveCount(10);
  await page.screenshot({ path: info.outputPath('all-survived.png') });
  for (const tile of await shop.tiles.all()) await expect(tile).toBeInViewport({ ratio: 1 });

  await shop.tiles.first().focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(shop.tiles.nth(1)).toHaveAttribute('aria-current', 'true');
  await expect(page.locator('.playback-bar')).toBeVisible(SLOW);

  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator('.small-switch').getByRole('button', { name: '실습' }).click();
  await expect(shop.tiles.first()).toBeInViewport({ ratio: 1 });
  await expect(shop.testButton).toBeInViewport({ ratio: 1 });
  await page.screenshot({ path: info.outputPath('phone.png') });
});

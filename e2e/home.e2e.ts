import { expect, type Locator, type Page, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Student } from './student';

// Without fading, axe measures the final colours.
test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const way = (page: Page, href: string) => page.locator(`.home-ways a[href="${href}"]`);
const step = (page: Page, kind: string) => page.locator(`[data-step="${kind}"]`);

async function tabToAndPress(target: Locator): Promise<void> {
  await expect(target).toBeEnabled();
  const isFocused = () => target.evaluate((element) => element === document.activeElement);
  const isBehind = await target.evaluate(
    (element) => (document.activeElement?.compareDocumentPosition(element) ?? 0) & Node.DOCUMENT_POSITION_PRECEDING,
  );
  const { keyboard } = target.page();
  for (let presses = 0; presses < 15 && !(await isFocused()); presses++)
    await keyboard.press(isBehind ? 'Shift+Tab' : 'Tab');
  await expect(target).toBeFocused();
  await keyboard.press('Enter');
}

const VISITS = [
  {
    by: 'mouse',
    locale: 'en-US',
    colorScheme: 'light',
    splitBrain: 'Split brain',
    failover: 'Failover',
    use: (target: Locator) => target.click(),
  },
  {
    by: 'keyboard',
    locale: 'ko-KR',
    colorScheme: 'dark',
    splitBrain: '스플릿 브레인',
    failover: '페일오버',
    use: tabToAndPress,
  },
] as const;

for (const { by, locale, colorScheme, splitBrain, failover, use } of VISITS) {
  test.describe(`by ${by}`, () => {
    test.use({ locale, colorScheme });

    test('a newcomer sees a split brain in one action, a failover in two more, and the course in one', async ({
      page,
    }) => {
      await page.goto('./');
      await expect(page).toHaveTitle(/Quorate.*Pacemaker/);
      await expect(page.locator('.home-intro')).toContainText('Pacemaker');
      await expect(page.locator('a[href="#instructors"]')).toBeInViewport({ ratio: 1 });

      await use(page.locator('.demo-break'));
      await expect(step(page, 'split-brain')).toContainText(splitBrain);
      await expect(step(page, 'failover')).toHaveCount(0);
      expect(await accessibilityProblems(page)).toEqual([]);

      await use(page.getByRole('button', { name: failover }));
      await use(page.locator('.demo-break'));
      await expect(step(page, 'failover')).toContainText('node2');
      await expect(step(page, 'failover')).toBeInViewport();
      expect(await accessibilityProblems(page)).toEqual([]);

      await use(way(page, '#catalogue'));
      await expect(page.locator('.catalogue-row[href="#course=quorum"]')).toContainText(/\d+( min|분)/);
      await expect(page.locator('.catalogue-row[href="#lab=first-cluster"]')).toContainText(/Beginner|초급/);
      expect(await accessibilityProblems(page)).toEqual([]);
      await page.goBack();
      await use(way(page, '#sandbox'));
      await expect(page.locator('a[href="#cluster=drbd"]')).toBeVisible();
      expect(await accessibilityProblems(page)).toEqual([]);
    });
  });
}

test('the demo leaves saved work alone, and a visit continues where the last one ended', { tag: '@everyday' }, async ({
  page,
}) => {
  const student = new Student(page);
  const visitAgain = async () => {
    await expect(page.locator('.status-line', { hasText: 'Saving' })).toHaveCount(0);
    await page.goto('about:blank');
    await page.goto('./');
  };
  await student.open('en', { address: './#cluster=trio' });
  await expect(page.getByRole('heading', { name: 'Cause a failover' })).toBeVisible();
  await student.focusTerminal('node1');
  await student.type('echo mine > /root/note', 'node1');
  await expect(page.locator('.status-line').getByText('Saved', { exact: true })).toBeVisible();

  // The demo runs the same start world, and cuts the power of the same node.
  await page.getByRole('link', { name: 'Quorate' }).click();
  await page.getByRole('button', { name: 'Failover' }).click();
  await page.locator('.demo-break').click();
  await expect(step(page, 'token')).toBeVisible();
  await visitAgain();
  await page.getByRole('button', { name: 'Terminal Three nodes with fencing' }).click();
  await student.focusTerminal('node1');
  expect(await student.type('cat /root/note; pcs status nodes', 'node1')).toMatch(/mine.*Online: node1 node2 node3/s);

  // Saved work alone is enough to skip the home page.
  await page.goto('./favicon.svg');
  await page.evaluate(() => localStorage.clear());
  await page.goto('./');
  await expect(page.locator('.terminal-panel[data-machine="node1"]')).toBeVisible();
});

test('the workspace has room on a laptop and on a phone, in either language', async ({ page }) => {
  const student = new Student(page);
  const columns = async () => {
    await student.focusTerminal('node1');
    return Number(/^\d+$/m.exec(await student.type('tput cols', 'node1'))?.[0]);
  };
  const find = async (query: string, result: RegExp) => {
    await page.keyboard.press('Control+Shift+K');
    await page.getByRole('dialog').getByRole('combobox').fill(query);
    await page.getByRole('option', { name: result }).first().click();
  };
  await student.open('en', { lab: 'first-cluster' });
  expect(await columns()).toBeGreaterThanOrEqual(80);
  const command = page.locator('.command pre').first();
  expect(await command.evaluate((pre) => pre.scrollWidth - pre.clientWidth)).toBe(0);

  // The terminal leaves the page here, and comes back narrower.
  await student.type('seq 1001 1025', 'node1');
  await page.locator('.top-bar').getByRole('link', { name: 'Practice' }).click();
  await expect(page.locator('.site-card').first()).toBeVisible();
  await find('쿼럼', /^Quorum Chapter/);
  const course = page.locator('section.course');
  await expect.poll(async () => (await course.boundingBox())?.width).toBeGreaterThan(460);
  await expect(page.locator('[data-machine="node1"] .xterm-rows')).toContainText('1025');
  expect(await columns()).toBeGreaterThanOrEqual(80);
  await find('timeline', /^Timeline Layout/);
  await expect(course).toBeVisible();
  await find('korean', /한국어/);
  await expect(page.getByRole('region', { name: '타임라인' })).toBeVisible();

  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator('.small-switch').getByRole('button', { name: '실습' }).click();
  expect((await page.locator('#lab-text').boundingBox())?.height).toBeGreaterThan(400);
  await expect(page.getByRole('button', { name: '메뉴', exact: true })).toBeInViewport({ ratio: 1 });
});

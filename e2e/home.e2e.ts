import { expect, type Locator, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Home } from './home';
import { LabColumn } from './lab-column';
import { Student } from './student';

// Without fading, axe measures the final colours.
test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

async function tabToAndPress(target: Locator): Promise<void> {
  await expect(target).toBeEnabled();
  const isFocused = () => target.evaluate((element) => element === document.activeElement);
  const isBehind = await target.evaluate(
    (element) => (document.activeElement?.compareDocumentPosition(element) ?? 0) & Node.DOCUMENT_POSITION_PRECEDING,
  );
  const { keyboard } = target.page();
  for (let presses = 0; presses < 16 && !(await isFocused()); presses++)
    await keyboard.press(isBehind ? 'Shift+Tab' : 'Tab');
  await expect(target).toBeFocused();
  await keyboard.press('Enter');
}

const VISITS = [
  {
    by: 'mouse',
    locale: 'en-US',
    colorScheme: 'light',
    intact: /Both disks hold the same/,
    outcomes: [/Keep either copy, and lose/, /No order is lost/],
    use: (target: Locator) => target.click(),
  },
  {
    by: 'keyboard',
    locale: 'ko-KR',
    colorScheme: 'dark',
    intact: /두 디스크에 같은 주문/,
    outcomes: [/어느 쪽을 남겨도/, /node1이 node2의 전원을 껐습니다/],
    use: tabToAndPress,
  },
] as const;

for (const { by, locale, colorScheme, intact, outcomes, use } of VISITS) {
  test.describe(`by ${by}`, () => {
    test.use({ locale, colorScheme });

    test('a newcomer sees both outcomes in one action, turns time back, and finds the course', async ({ page }) => {
      const home = new Home(page);
      await page.goto('./');
      await expect(page).toHaveTitle(/Quorate.*Pacemaker/);
      await expect(page.locator('a[href="#instructors"]')).toBeInViewport({ ratio: 1 });
      await expect(home.captions).toHaveText([intact, intact]);
      await expect(home.time).toBeInViewport({ ratio: 1 });

      await use(home.cut);
      await expect(home.captions).toHaveText(outcomes);
      for (const outcome of outcomes) await expect(home.announcement).toHaveText(outcome);
      expect(await accessibilityProblems(page)).toEqual([]);

      await home.time.press('Home');
      await expect(home.captions).toHaveText([intact, intact]);

      await use(page.locator('a[href="#catalogue"]'));
      await expect(page.locator('.catalogue-row[href="#course=quorum"]')).toContainText(/\d+( min|분)/);
      await expect(page.locator('.catalogue-row[href="#course=split"]')).toContainText(/Advanced|고급/);
      expect(await accessibilityProblems(page)).toEqual([]);

      await use(page.locator('a[href="#sandbox"]'));
      await expect(page.locator('a[href="#cluster=drbd"]')).toBeVisible();
      expect(await accessibilityProblems(page)).toEqual([]);
    });
  });
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, locale: 'en-US', serviceWorkers: 'block' });

  test('the experiment plays with both clusters in sight, before the simulator has arrived', async ({ page }) => {
    const home = new Home(page);
    const held: string[] = [];
    await page.context().route(/\/worker-[^/]*\.js$/, (route) => void held.push(route.request().url()));
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.goto('./');
    await expect(home.cut).toBeInViewport({ ratio: 1 });

    await home.cut.click();
    await expect(home.captions).toHaveText([/waiting/, /waiting/]);
    await expect(home.captions).toHaveText([/Keep either copy/, /No order is lost/], { timeout: 60_000 });
    for (const cluster of await home.clusters.all()) await expect(cluster).toBeInViewport({ ratio: 0.99 });
    expect(held).not.toEqual([]);
  });
});

test('the experiment leaves saved work alone, and a visit continues where the last one ended', {
  tag: '@everyday',
}, async ({ page }) => {
  const student = new Student(page);
  const visitAgain = async () => {
    await expect(page.locator('.status-line', { hasText: 'Saving' })).toHaveCount(0);
    await page.goto('about:blank');
    await page.goto('./');
  };
  await student.open('en', { address: './#cluster=trio' });
  await new LabColumn(page).openStep(2);
  await expect(page.getByRole('heading', { name: 'Cause a failover' })).toBeVisible();
  await student.focusTerminal('node1');
  await student.type('echo mine > /root/note', 'node1');
  await expect(page.locator('.status-line').getByText('Saved', { exact: true })).toBeVisible();

  const home = new Home(page);
  await page.getByRole('link', { name: 'Quorate' }).click();
  await home.cut.click();
  await expect(home.captions.last()).toContainText('node1 switched node2 off');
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

  // The terminal leaves the page here, and comes back.
  await student.type('seq 1001 1025', 'node1');
  await page.locator('.top-bar').getByRole('link', { name: 'Practice' }).click();
  await expect(page.locator('.site-card').first()).toBeVisible();
  await find('쿼럼', /^Quorum Chapter/);
  const course = page.locator('section.course');
  await expect.poll(async () => (await course.boundingBox())?.width).toBeGreaterThan(460);
  await page.locator('.site-workspace').click();
  await expect(page.locator('[data-machine="node1"] .xterm-rows')).toContainText('1025');
  expect(await columns()).toBeGreaterThanOrEqual(80);
  await find('timeline', /^Time controls and timeline/);
  await find('korean', /한국어/);
  await expect(page.getByRole('region', { name: '타임라인' })).toBeVisible();

  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator('.small-switch').getByRole('button', { name: '실습' }).click();
  expect((await page.locator('#lab-text').boundingBox())?.height).toBeGreaterThan(400);
  await expect(page.getByRole('button', { name: '메뉴', exact: true })).toBeInViewport({ ratio: 1 });
});

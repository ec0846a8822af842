import { expect, test } from '@playwright/test';
import { accessibilityProblems, axeOf } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1920, height: 1080 }, reducedMotion: 'no-preference' });

test('in a failover the machines keep their order, the resource slides, and the fencing and its phases are told', async ({
  page,
}) => {
  const student = new Student(page);
  await student.open('en', { address: '/#cluster=trio', details: true });
  const web = page.locator('.chip[data-resource=web]');
  await expect(web).toHaveAttribute('data-machine', 'node1');
  await expect(page.locator('.client')).toContainText('node1 answers');
  const names = page.locator('.card-name');
  const before = await names.allInnerTexts();
  await page.evaluate(() => {
    const { animate } = Element.prototype;
    Element.prototype.animate = function (this: Element, ...parameters) {
      document.body.dataset.slid = `${document.body.dataset.slid ?? ''} ${this.getAttribute('data-slide')}`;
      return animate.apply(this, parameters);
    };
  });

  for (const peer of ['node2', 'node3'])
    await page.getByRole('button', { name: `Cut the link node1 – ${peer}` }).press('Enter');
  await expect(page.locator('.card[data-machine=node2]').getByRole('timer')).toContainText(/timeout\d\.\d s/);
  await student.focusTerminal('node2');
  await student.type('sleep 40', 'node2');
  await expect(web).toHaveAttribute('data-machine', /node[23]/);
  await expect(names).toHaveText(before);
  await expect(page.locator('body')).toHaveAttribute('data-slid', /\bweb\b/);
  await expect(page.locator('.client')).toContainText(/last outage took [\d.]+ m?s/);
  await expect(page.locator('[data-shot=node1]')).toContainText(/Fenced by node[23] \(kvm\)/);
  await student.showTime();
  await expect(page.locator('.lanes-box > ol > li')).toContainText([
    'fault',
    'token timeout',
    'consensus',
    'fencing',
    'recovery',
  ]);

  const expectAccessible = async () => {
    const { violations } = await axeOf(page).exclude('.xterm').analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(' | ')}`)).toEqual([]);
  };
  for (const legend of await page.getByRole('button', { name: 'Legend' }).all()) await legend.click();
  await expect(page.locator('.legend, .timeline-legend')).toHaveCount(2);
  await expectAccessible();
  await page.getByRole('button', { name: /^Faults( \d+)?$/ }).click();
  await expect(page.locator('.fault-active')).toBeVisible();
  await expectAccessible();

  await page.locator('.topology-head .list-toggle').click();
  await expect(page.locator('.machine-list')).toContainText(/last outage.*failed over from node1.*Fenced by/s);
});

test('the overview draws a failover in a few words, and the details add the rest', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { address: '/#cluster=trio' });
  await expect(page.locator('[data-serves]')).toHaveAttribute('data-serves', 'node1');

  await page.getByRole('button', { name: /^Unplug node1 from internal/ }).press('Enter');
  await student.focusTerminal('node2');
  await student.type('sleep 20', 'node2');
  await expect(page.locator('[data-serves]')).toHaveAttribute('data-serves', /node[23]/);
  await expect(page.getByRole('img', { name: /^Fenced by node[23]/ })).toBeVisible();
  await expect(page.locator('.card[data-machine=node1] .vacancy')).toBeVisible();
  await expect(page.locator('.card-tag')).toHaveCount(0);
  expect(await accessibilityProblems(page)).toEqual([]);

  await student.showDetails();
  await expect(page.locator('.drawing').getByText('eth1 unplugged')).toBeVisible();
});

test('the headline is green only after fencing was tried, and says what is wrong', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { address: '/#cluster=trio', details: true });
  const title = page.locator('.topology-head strong');
  const head = page.locator('.topology-head');
  await expect(title).toHaveText('The cluster is healthy');
  await expect(head).toHaveClass(/tone-good/);
  await student.focusTerminal('node1');
  await student.type('pcs stonith update kvm pcmk_host_map=node2:node3', 'node1');
  await expect(title).toHaveText(/^The service is up, but .*node2.* can't be fenced$/);
  await expect(head).toHaveClass(/tone-warn/);

  const reason = page.getByRole('complementary', { name: 'Reason' });
  await title.click({ position: { x: 20, y: 8 } });
  await expect(reason).toContainText(/node2.*tried the fencing in a copy/);
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.screenshot({ path: test.info().outputPath('reason.png') });

  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(title).toHaveText('The cluster is healthy');
  await expect(reason).toHaveCount(0);
});

test('one key gives the room the whole window, where a cable is pulled by keyboard', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { address: '/#cluster=trio', details: true });
  await student.focusTerminal('node1');
  const width = async () => (await page.locator('.topology-panel').boundingBox())?.width;
  const column = await width();

  await page.keyboard.press('Alt+m');
  await expect.poll(width).toBe(1920);
  await page.getByRole('button', { name: /^Unplug node1 from internal/ }).press('Enter');
  await expect(page.locator('.card[data-machine=node1]').getByText('eth1 unplugged')).toBeVisible();
  await expect(page.locator('.scrubber')).toBeVisible();
  expect(await width()).toBe(1920);
  await page.screenshot({ path: test.info().outputPath('whole-window.png') });

  await page.keyboard.press('Escape');
  await expect.poll(width).toBe(column);
  await expect(page.locator('[data-machine=node1] .xterm-helper-textarea')).toBeFocused();

  await page.keyboard.press('Alt+m');
  await page.keyboard.press('Alt+2');
  await expect(page.locator('.terminal-panel[data-machine=node2]')).toBeVisible();
});

test('a hidden or paused page leaves the drawing alone', async ({ page }) => {
  await new Student(page).open('en', { address: '/#cluster=pair', details: true });
  await expect(page.locator('.topology-head.tone-good')).toBeVisible();
  // A running cluster moves at least once a second.
  const changes = () =>
    page.locator('.drawing').evaluate(async (drawing) => {
      let count = 0;
      const observer = new MutationObserver(() => count++);
      observer.observe(drawing, { subtree: true, childList: true, attributes: true, characterData: true });
      await new Promise((resolve) => setTimeout(resolve, 1500));
      observer.disconnect();
      return count;
    });
  // A headless browser never hides a page by itself.
  const setHidden = (value: boolean) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    }, value);
  await setHidden(true);
  expect(await changes()).toBe(0);
  await setHidden(false);
  await expect.poll(changes).toBeGreaterThan(0);
  await page.keyboard.press('Alt+p');
  await expect.poll(changes).toBe(0);
});

test('a link to an unknown cluster says so, and offers those that exist', async ({ page }) => {
  for (const name of ['troi', 'constructor']) {
    await page.goto(`./#cluster=${name}`);
    await expect(page.locator('.unknown-cluster')).toContainText(name);
  }
  await page.locator('a[href="#cluster=pair"]').click();
  await expect(page.locator('.client')).toBeVisible();
  await page.goBack();
  await expect(page.locator('a[href="#cluster=pair"]')).toBeVisible();
  await expect(page.locator('.unknown-cluster')).toHaveCount(0);
});

test('a missing fence device is named once, in the cluster and in its fencing paths', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'sbd', details: true });
  const panel = page.locator('.topology-panel');
  // The headline and the narration get their texts from the same check.
  const expectNamedOnce = async () => {
    await expect(panel.locator('.topology-head')).toContainText("can't be fenced");
    expect((await panel.innerText()).match(/no fence device/g)).toHaveLength(1);
  };
  await expectNamedOnce();

  await student.focusTerminal('node1');
  await student.type('pcs stonith config', 'node1');
  await page.locator('button[data-subject=fencing]').click();
  await expect(panel.locator('[data-problem=device]')).toBeVisible();
  await expectNamedOnce();
});

import { readdirSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const LABS = readdirSync('labs');
const LABS_PER_TEST = 14;

/** What falls short on the screen: the terminal's size, and panels that are missing, cut off or have to be scrolled. */
const shortcomings = (page: Page) =>
  page.evaluate(() => {
    const shown = (selector: string) =>
      [...document.querySelectorAll<HTMLElement>(selector)].find((each) =>
        each.checkVisibility({ visibilityProperty: true }),
      );
    const areaOf = (element?: Element | null) => (element ? element.clientWidth * element.clientHeight : 0);
    const found: string[] = [];

    const terminal = shown('.terminal-panel');
    const screen = terminal?.querySelector('.xterm-screen');
    // The field that takes the keys is one cell large.
    const cell = terminal?.querySelector<HTMLElement>('.xterm-helper-textarea')?.style;
    const columns = Math.round((screen?.clientWidth ?? 0) / (Number.parseFloat(cell?.width ?? '') || 7));
    const rows = terminal?.querySelector('.xterm-rows')?.children.length ?? 0;
    if (columns < 80 || rows < 24) found.push(`the terminal has ${rows} rows of ${columns} columns`);

    const place = shown('[role=tab] .terminal-tab')?.closest('.flexlayout__tabset');
    for (const selector of ['.lab-panel', '.topology-panel']) {
      const panel = shown(selector);
      if (areaOf(panel) >= areaOf(place)) found.push(`${selector} is larger than the terminal with its tabs`);
      if (!panel || panel.scrollWidth > panel.clientWidth) found.push(`${selector} is missing or cut off`);
    }
    if (!shown('#lab-text :is(h1, h2, h3, p)')) found.push('there is no step');
    for (const word of document.querySelectorAll('#lab-text .command-line > span'))
      if (word.getBoundingClientRect().width > (word.closest('pre')?.clientWidth ?? 0))
        found.push(`${word.textContent} is cut off in its command`);

    const picture = shown('.diagram-box') ?? shown('.topology-box');
    const excess =
      picture && Math.max(picture.scrollHeight - picture.clientHeight, picture.scrollWidth - picture.clientWidth);
    if (excess === undefined || excess > 1) found.push(`the picture overflows by ${excess} px`);
    const refusal = shown('.refusal')?.getBoundingClientRect();
    if (refusal && refusal.bottom > (shown('.topology-panel')?.getBoundingClientRect().bottom ?? 0) + 1)
      found.push('the refusal is cut off');
    return found;
  });

async function switchLanguage(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^(Language|언어)$/ }).click();
  await page.getByRole('menuitemradio', { checked: false }).click();
}

for (let from = 0; from < LABS.length; from += LABS_PER_TEST) {
  const labs = LABS.slice(from, from + LABS_PER_TEST);
  test(`step, terminal and picture fit in both languages, with the timeline: ${labs[0]} to ${labs.at(-1)}`, async ({
    page,
  }, info) => {
    const student = new Student(page);
    // A page that is still loading forgets a request for the time controls.
    await student.open('en', { lab: 'first-cluster' });
    for (const lab of labs) {
      await page.goto(`./#lab=${lab}`);
      await expect.poll(() => page.evaluate(() => history.state?.lab)).toBe(lab);
      await student.showTime();
      for (const turn of [0, 1]) {
        if (turn === 1) await switchLanguage(page);
        const language = await page.locator('html').getAttribute('lang');
        await expect
          .configure({ soft: true })
          .poll(() => shortcomings(page), { message: `${lab} (${language})`, timeout: 4000 })
          .toEqual([]);
      }
      if (process.env.SCREENSHOTS) await page.screenshot({ path: info.outputPath(`${lab}.png`) });
    }
  });
}

test('the first lab opens with few controls, and those for time come with the first fault', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await expect(page.locator('.card')).toHaveCount(4);
  const controls = await page
    .locator('a[href], button, input, select, textarea, summary, [role=tab], [tabindex="0"]')
    .evaluateAll((all) =>
      all
        .filter((each) => each.checkVisibility({ visibilityProperty: true }))
        .map((each) => each.ariaLabel ?? each.textContent),
    );
  expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(27);

  await student.focusTerminal('node1');
  await student.type(
    'pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90',
    'node1',
  );
  await student.type(
    'pcs property set stonith-enabled=false; pcs resource create address IPaddr2 ip=192.168.90.200 --wait',
    'node1',
  );
  await expect(page.locator('.scrubber, .timeline-panel, [data-subject]:visible')).toHaveCount(0);
  for (const name of ['Faults', 'Topology in the whole window'])
    await expect(page.getByRole('button', { name, exact: true })).toBeVisible();

  await student.focusTerminal('host');
  await student.type('virsh destroy node1; sleep 30', 'host');
  await expect(page.locator('.timeline-panel')).toBeVisible();
  await expect(page.getByRole('button', { name: /pause|freeze/i })).toHaveCount(1);
  await expect(page.locator('[data-machine="host"] .xterm-helper-textarea')).toBeFocused();
  expect(await shortcomings(page)).toEqual([]);
  expect(await accessibilityProblems(page)).toEqual([]);

  await student.type('virsh start node1; sleep 90', 'host');
  await student.showWholeText();
  await page.getByRole('button', { name: 'Test my cluster' }).click();
  await expect(page.locator('.finish')).toContainText('completed', { timeout: 60_000 });
  await expect(page.locator('.topology-head.tone-good')).toContainText('Fencing is disabled');
});

test('a layout that the user has arranged survives a reload and a fault, until it is reset', async ({ page }) => {
  const student = new Student(page);
  const width = async () => Math.round((await page.locator('.lab-panel').boundingBox())?.width ?? 0);
  await student.open('en', { address: './#cluster=pair' });
  const fitted = await width();
  await page.mouse.move(fitted + 2, 400);
  await page.mouse.down();
  await page.mouse.move(fitted + 102, 400, { steps: 3 });
  await page.mouse.up();
  await expect.poll(width).toBeGreaterThan(fitted + 90);

  await page.reload();
  await student.focusTerminal('host');
  await student.type('virsh destroy node1', 'host');
  await expect(page.locator('.timeline-panel')).toBeVisible();
  expect(await width()).toBeGreaterThan(fitted + 90);

  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Reset this layout' }).click();
  await expect.poll(width).toBe(fitted);
});

test('at 150 % zoom the score and all of the disks are in view', async ({ page }) => {
  await page.setViewportSize({ width: 911, height: 512 });
  await new Student(page).open('ko', { lab: 'lvm', machine: 'node3' });
  await expect(page.locator('.goals-count')).toBeInViewport({ ratio: 1 });
  expect(await page.locator('.goals-count').evaluate((count) => count.scrollWidth - count.clientWidth)).toBe(0);
  await page.getByRole('tab', { name: '구성도' }).click();
  await expect(page.locator('.diagram tbody tr').last()).toBeInViewport({ ratio: 0.95 });
});

test('the terminals keep their order when a machine comes back', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await student.focusTerminal('host');
  await student.type('virsh destroy node2; virsh undefine node2', 'host');
  await expect(page.getByRole('tab')).toHaveCount(4);
  await page.goto('./#lab=cluster-lab');
  await expect(page.getByRole('tab')).toHaveText(['host', 'node1', 'node2', 'node3', 'node4']);
});

test('a link that asks for the browser shows it beside the picture', async ({ page }) => {
  await new Student(page).chooseSettings('en');
  for (const lab of ['wordpress', 'lvm']) {
    await page.goto(`./#lab=${lab}&browser`);
    await expect.poll(() => page.evaluate(() => history.state?.lab)).toBe(lab);
    await expect(page.locator('.topology-box')).toBeVisible();
    await expect(page.getByRole('region', { name: 'Browser' })).toBeVisible();
  }
});

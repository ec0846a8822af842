import { expect, type Locator, test } from '@playwright/test';
import { Article } from './article';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const topOf = async (element: Locator) => Math.round((await element.boundingBox())?.y ?? Number.NaN);

test('a chapter can be read before the simulator has arrived, and a click on a command waits for it', async ({
  page,
  context,
}) => {
  const article = new Article(page);
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await context.route(/\/(worker|engine|xterm|flexlayout|panels\d*)-/, async (route) => {
    await released;
    await route.continue();
  });

  await page.goto('./#course=quorum', { waitUntil: 'commit' });
  await expect(article.text.locator('.prose p').first()).toHaveCSS('font-size', '18px');
  await expect(page).toHaveTitle('Quorum · Quorate');
  await expect(page.locator('.xterm, .topology-panel')).toHaveCount(0);

  await article.commands.first().click();
  await expect(article.pane).toContainText('Setting up');
  release();
  await article.waitForCommand();
});

test('a command is typed even if the shell is ready before its terminal has arrived', async ({ page, context }) => {
  const [student, article] = [new Student(page), new Article(page)];
  await context.route(/\/ChapterCluster-/, async (route) => {
    await student.waitForPrompt('node1');
    await route.continue();
  });

  await page.goto('./#course=drbd-cluster');
  await article.commands.first().click();

  expect(await article.waitForCommand()).toBe('node1');
});

test('a command that still waits for its terminal is not typed into the next lab', async ({ page, context }) => {
  const [student, article] = [new Student(page), new Article(page)];
  await context.route(/\/ChapterCluster-/, () => {});
  await student.chooseSettings('en');
  await page.goto('./#course=drbd-cluster');
  await article.commands.first().click();
  await student.waitForPrompt('node1');

  await page.goto('./#lab=first-cluster');
  await expect(page.locator('.lab-title')).toContainText('first cluster');
  await student.focusTerminal('node1');

  expect(await student.type('hostname', 'node1')).toContain('node1.example.com');
});

test('the terminal opens beside the command, and the place outlasts a reload, Back and Forward', {
  tag: '@everyday',
}, async ({ page }) => {
  const [student, article] = [new Student(page), new Article(page)];
  const command = article.commands.first();
  await student.open('en', { address: './#course=quorum' });
  await command.evaluate((button) => button.scrollIntoView({ block: 'start' }));
  const top = await topOf(command);

  const machine = await article.openTerminal();
  const [rows, columns] = /^(\d+) (\d+)$/m.exec(await student.type('stty size', machine))?.slice(1) ?? [];
  expect(Number(rows)).toBeGreaterThanOrEqual(24);
  expect(Number(columns)).toBeGreaterThanOrEqual(80);
  expect(await topOf(command)).toBe(top);
  expect(await accessibilityProblems(page)).toEqual([]);
  await student.type('touch from-the-chapter', machine);

  await page.getByRole('link', { name: 'Practice' }).click();
  await page.goBack();
  await expect(article.pane).toBeVisible();
  await expect.poll(() => topOf(command)).toBe(top);

  await page.reload();
  await expect(article.pane).toBeVisible();
  await expect.poll(() => topOf(command)).toBe(top);

  await article.closeTerminal();
  await expect(article.pane).toHaveCount(0);
  await article.openTerminal();
  expect(await student.type('ls', machine)).toContain('from-the-chapter');

  await page.keyboard.press('Control+F6');
  await page.keyboard.press('Enter');
  await expect(command).toBeFocused();
});

test('a chapter types nothing into an open lab, which is kept', async ({ page }) => {
  const [student, article] = [new Student(page), new Article(page)];
  await student.open('en', { lab: 'first-cluster' });
  await student.focusTerminal('node1');
  await student.type('touch from-the-lab', 'node1');

  await page.goto('./#course=quorum');
  await expect(article.commands.first()).toBeVisible();
  await expect(page.locator('.xterm')).toHaveCount(0);
  await article.openTerminal();
  await expect(article.pane).toContainText('Your lab is saved');
  await article.pane.getByRole('button', { name: 'node1' }).click();
  await student.focusTerminal('node1');
  expect(await student.type('pcs quorum status', 'node1')).toMatch(/Quorate:\s+Yes/);

  await page.goBack();
  await expect(page.locator('.lab-title')).toContainText('first cluster');
  await student.focusTerminal('node1');
  expect(await student.type('ls', 'node1')).toContain('from-the-lab');
});

test('a chapter’s command leaves the learner’s own cluster alone', async ({ page }) => {
  const [student, article] = [new Student(page), new Article(page)];
  await student.open('en', { address: './#cluster=trio' });
  await student.focusTerminal('node1');
  await student.type('touch my-own', 'node1');

  await page.goto('./#course=quorum');
  expect(await student.type('ls my-own', await article.openTerminal())).toContain('No such file');

  await page.goto('./#sandbox');
  await page.getByRole('button', { name: 'Three nodes with fencing', exact: true }).click();
  await student.focusTerminal('node1');
  expect(await student.type('ls my-own && echo is-$?', 'node1')).toContain('is-0');
});

test('a question’s terminal has the situation that the question describes', async ({ page }) => {
  const [student, article] = [new Student(page), new Article(page)];
  await student.open('en', { address: './#course=move' });

  await page.getByRole('button', { name: 'Look around in the terminal first' }).click();
  await expect(article.pane.locator('.xterm-helper-textarea')).toBeFocused({ timeout: 60_000 });
  await student.waitForPrompt('node1');
  expect(await student.type('pcs status', 'node1')).toContain('Failed Resource Actions');

  await student.type('pcs resource cleanup', 'node1');
  await article.pane.getByRole('button', { name: 'Start over' }).click();
  await expect.poll(() => student.screen('node1'), { timeout: 60_000 }).toMatch(/cleanup.*A new session has started/s);
  await student.focusTerminal('node1');
  expect(await student.type('pcs status', 'node1')).toContain('Failed Resource Actions');

  const status = await student.type('pcs status', await article.openTerminal());
  expect(status).toContain('Node List');
  expect(status).not.toContain('Failed Resource Actions');
});

test('a chapter’s work comes back after a figure and another chapter', async ({ page }) => {
  const [student, article] = [new Student(page), new Article(page)];
  const figure = page.locator('[data-question-id="system-id"]');
  const cards = { 'system-id': { streak: 1, due: 4e12, turn: 1, passed: true } };
  await page.addInitScript((stored) => localStorage.setItem('quorate.course', stored), JSON.stringify({ cards }));
  await student.open('en', { address: './#course=lvm' });
  await student.type('touch my-volume', await article.openTerminal());

  await figure.scrollIntoViewIfNeeded();
  await expect(figure.locator('[data-figure]')).toHaveAttribute('aria-busy', 'false', { timeout: 60_000 });
  await figure.getByRole('button', { name: 'Open in the terminal' }).click({ timeout: 60_000 });
  await expect(article.pane).toContainText('(figure)', { timeout: 60_000 });
  await student.focusTerminal('node1');
  expect(await student.type('ls my-volume', 'node1')).toContain('No such file');

  await page.reload();
  await expect(article.pane.locator('.terminal-panel')).toBeVisible();
  await student.focusTerminal('node1');
  await article.commands.first().click();
  await expect(article.pane).toContainText('(chapter)');
  await article.waitForCommand();
  await page.keyboard.press('Control+U');
  await student.waitForPrompt('node1');
  expect(await student.type('ls my-volume && echo is-$?', 'node1')).toContain('is-0');

  await page.goto('./#course=quorum');
  await article.commands.first().dblclick();
  await article.waitForCommand();

  await page.goto('./#course=lvm');
  await article.commands.first().click();
  await article.waitForCommand();
  await page.keyboard.press('Control+U');
  await student.waitForPrompt('node1');
  expect(await student.type('ls my-volume && echo still-$?', 'node1')).toContain('still-0');
});

test('chapters fit a phone, in Korean and in dark', async ({ page }) => {
  const article = new Article(page);
  await page.setViewportSize({ width: 390, height: 844 });
  await new Student(page).open('ko', { address: './#course', theme: 'dark' });

  for (const id of ['glossary', 'versions', 'split', 'lvm', 'quorum']) {
    await page.goto(`./#course=${id}`);
    await expect(article.text.locator('.prose, dl').first()).toBeVisible();
    expect(await article.text.evaluate((text) => text.scrollWidth - innerWidth), id).toBeLessThanOrEqual(0);
  }

  await article.openTerminal();
  await expect(article.commands.first()).toBeInViewport();
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a lecturer turns the open chapter into slides, and back', async ({ page }) => {
  await new Student(page).open('en', { address: './#course=lvm' });
  await expect(page.locator('.next-step-text')).toBeAttached();

  await page.keyboard.press('Control+K');
  await page.getByRole('dialog').getByRole('combobox').fill('presenter');
  await page.getByRole('option', { name: /^Presenter/ }).click();
  await expect(page.locator('.chapter-slide')).toBeVisible();

  await page.locator('.presenter .button').click();
  await expect(new Article(page).commands.first()).toBeVisible();
  await expect(page).toHaveURL(/#course=lvm$/);
});

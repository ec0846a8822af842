import { writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { accessibilityProblems } from './axe';
import { drop } from './drop';
import { Home } from './home';
import { Student } from './student';

test.use({ locale: 'en-US', viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const NOTES = {
  'lab.yaml': strToU8(
    'id: notes\ntitle: Notes\nworld: bare\nmachines: [node1]\ngoals:\n  - {id: one, text: one, checks: [{probe: {machine: node1, run: test -f /root/one}, otherwise: missing}]}\n',
  ),
  'en.md': strToU8('# Notes'),
  'solution.sh': strToU8('node1# touch one\n'),
};

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click();
const goHome = (page: Page) => page.getByRole('link', { name: 'Quorate' }).click();
const expectAccessible = async (page: Page) => expect(await accessibilityProblems(page)).toEqual([]);

async function type(page: Page, line: string): Promise<string> {
  const student = new Student(page);
  await expect(page.locator('.lab-title')).toBeVisible();
  // A drill's machines have names of their own.
  const machine = String(await page.locator('.terminal-panel:visible').first().getAttribute('data-machine'));
  await student.focusTerminal(machine);
  return student.type(line, machine);
}

async function downloadFrom(page: Page, button: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  const path = test.info().outputPath(download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

/** Two days: the instructor's own lab, then a built-in lab, a chapter and a drill set. */
async function compose(page: Page): Promise<{ link: string; zip: string }> {
  const day = (number: number) => page.getByRole('region', { name: `Day ${number}` });
  await page.goto('./class.html#course');
  await press(page, 'New course');
  await page.getByLabel('Course title').fill('HA <week>');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Add your own lab')]);
  await chooser.setFiles({ name: 'notes.zip', mimeType: 'application/zip', buffer: Buffer.from(zipSync(NOTES)) });
  await page.getByLabel('Setting for Notes').selectOption('operation');
  await day(1).getByLabel('Add a lab').selectOption('score');
  await press(page, 'Add a day');
  await day(2).getByLabel('Add a chapter').selectOption('quorum');
  await day(2).getByLabel('Add a drill').selectOption('constraints');
  await day(1).getByRole('button', { name: 'Move down' }).last().click();
  await press(page, 'Remove: Notes');
  await press(page, 'Undo');
  await expect(day(2).getByRole('listitem')).toHaveText([/^Lab/, /^Chapter/, /^Drill/]);
  await expectAccessible(page);
  return {
    link: await page.getByLabel('Link for students').inputValue(),
    zip: await downloadFrom(page, 'Zip for students'),
  };
}

test("a student follows an instructor's course, and takes all work to another computer", async ({ page, browser }) => {
  const { link } = await compose(page);
  await page.goto(link);
  await expect(page.getByRole('heading', { name: 'HA <week>' })).toBeVisible();
  await page.getByLabel('Your name').fill('김민준');
  await press(page, 'Start the course');
  await press(page, 'Start: Notes');
  await type(page, 'touch one');
  await expect.poll(() => new Student(page).verdict('one')).toBe('met');
  await goHome(page);
  await page.locator('[data-activity^="drills"]').click();
  await expect(page.getByRole('button', { name: 'Give up' })).toBeVisible({ timeout: 90_000 });
  await type(page, 'hostname');
  await goHome(page);
  await page.locator('[data-activity="lab score"]').click();
  await new Student(page).focusTerminal('node1');
  await type(page, 'echo halfway > note');
  await goHome(page);
  const file = await downloadFrom(page, 'Save all my work');
  await expect(page.getByText('Saved, with 3 results')).toBeVisible();
  await expectAccessible(page);
  await page.close();

  const home = await (await browser.newContext()).newPage();
  await home.goto('./');
  await expect(new Home(home).firstLab).toBeVisible();
  await drop(home, file);
  await expect(home.locator('.work-report p')).toHaveText([/restored/, /restored/, /restored/], { timeout: 90_000 });
  await expect(home.locator('[data-skill="operation"]')).toHaveAttribute('data-level', 'guided');
  await expectAccessible(home);
  await home.getByRole('link', { name: 'See what is up next' }).click();
  await home.reload();
  await expect(home.getByText('Working as 김민준')).toBeVisible();
  await expect(home.locator('[data-activity="lab notes"]')).toContainText('Completed');
  await press(home, /^Continue:/);
  await new Student(home).focusTerminal('node1');
  expect(await type(home, 'cat note')).toContain('halfway');
  await home.context().close();
});

test("a course's zip opens by a drop, and a wrong course file leaves it in place", async ({ page }) => {
  const { zip } = await compose(page);
  await page.goto('./#practice');
  await expect(page.locator('.site-card').first()).toBeVisible();
  await drop(page, zip);
  await expect(page.locator('[data-activity]')).toHaveCount(4);
  const wrong = test.info().outputPath('course.yaml');
  writeFileSync(wrong, 'title: A\ndays:\n  - activities:\n      - lab: scroe\n');
  await drop(page, wrong);
  await expect(page.getByRole('dialog')).toContainText(/course.yaml:4.*score/);
  await expect(page.locator('[data-activity]')).toHaveCount(4);
});

test('a returning learner gets a next step, and the same one after the questions that are due', async ({ page }) => {
  const card = { streak: 1, due: 0, turn: 1, passed: true };
  const progress = { chapter: 'status', cards: { 'status-disabled': card }, passedEarlier: [], passedBeforeNew: [] };
  await page.addInitScript((text) => localStorage.setItem('quorate.course', text), JSON.stringify(progress));
  await page.goto('./#home');
  await expect(page.locator('.next-step')).toContainText('Reading pcs status');
  await expectAccessible(page);

  await page.goto('./#session');
  await expect(page.locator('.course-card')).toBeVisible();
  await expectAccessible(page);
  await press(page, 'Skip');
  await press(page, 'Continue: Reading pcs status');
  await expect(page).toHaveURL(/#course=status/);
});

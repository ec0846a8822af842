import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import type { LabFiles } from '../src/lab/format/files';
import { packZip } from '../src/lab/format/pack';
import { accessibilityProblems } from './axe';
import { downloaded } from './class';
import { COMMAND, startClassServer } from './class-server';
import { button, choose, LAB, openLab, rowOf, saved, show } from './live-class';
import { Student } from './student';

const TEST = 'exam: [{id: up, title: Up, weight: 1, expect: [{text: Up, within: 5, holds: machines.node1.running}]}]\n';
const FIRST = { ...LAB, 'lab.yaml': LAB['lab.yaml'] + TEST };
const ONE_GOAL_FEWER = { ...FIRST, 'lab.yaml': FIRST['lab.yaml'].replace(/\n {2}- id: two\n.*\n.*/, '') };
const TOMORROW = 'title: Tomorrow\ndays: [{activities: [{lab: first-cluster}]}]\n';

const addLab = (page: Page, lab: LabFiles) => choose(page, 'Add your own lab (zip)…', saved('lab.zip', packZip(lab)));
const exported = async (page: Page) => String(await downloaded(button(page, 'Export CSV')));

test('an instructor corrects a lab, opens another course and invites, and nobody loses anything', async ({
  page,
  browser,
}) => {
  test.slow();
  const file = test.info().outputPath('class.db');
  const server = await startClassServer(file);
  let grades = '';
  try {
    await page.goto(server.instructor);
    await show(page, 'Course');
    await button(page, 'New course').click();
    await addLab(page, FIRST);
    await expect(page.locator('.composer-day li')).toHaveCount(1);
    await show(page, 'Gradebook');
    await choose(page, 'Roster…', saved('roster.csv', 'ID,Name\n2026002,Ann\n2026003,\n'));
    await expect(page.getByRole('alert')).toContainText(/not read as students.*2026003/s);

    const own = await browser.newPage();
    await own.goto(server.students);
    await own.getByRole('dialog').getByLabel('Your name').fill('2026002');
    await own.keyboard.press('Enter');
    const ann = await openLab(own);
    await ann.type('echo mine > one', 'node1');
    await expect(rowOf(page, 'Ann')).toContainText('1 / 3');

    await test.step('the page shows whose grade a correction changes', async () => {
      await show(page, 'Course');
      await addLab(page, ONE_GOAL_FEWER);
      await button(page, 'Replace the lab').click();
      await expect(rowOf(page, 'Ann')).toContainText(/1 \/ 3.*Not complete.*2 \/ 2.*Complete/);
      expect(await accessibilityProblems(page)).toEqual([]);
      await expect(own.locator('.class-offer')).toHaveCount(0);
      await button(page, 'Change the course').click();
    });

    await test.step('the student keeps her machines, and has one standing without running the test', async () => {
      await button(own, 'Open the new version').click();
      await expect(own.locator('[data-goal="two"]')).toHaveCount(0);
      await ann.focusTerminal('node1');
      expect(await ann.type('cat one', 'node1')).toContain('mine');
      await show(page, 'Live');
      await expect(rowOf(page, 'Ann')).toHaveAttribute('data-state', 'done');
      await own.goto(new URL('#home', own.url()).href);
      await expect(own.locator('.syllabus-day')).toContainText('1 of 1');
    });

    await test.step('a fresh start waits for her click', async () => {
      await openLab(own);
      await button(page, 'Bring everyone to…').click();
      await button(page, 'Invite to a fresh start').click();
      await expect(own.locator('.class-offer')).toContainText('afresh');
      expect(await ann.type('cat one', 'node1')).toContain('mine');
      await button(own, 'Start afresh').click();
      await expect(own.locator('[data-goal="one"]')).toHaveAttribute('data-verdict', 'unmet');
      await expect(own.locator('.class-offer')).toHaveCount(0);
    });

    await test.step('tomorrow’s course is appended, or leaves today’s grade in place', async () => {
      await show(page, 'Course');
      await choose(page, 'Open a course…', saved('course.yaml', TOMORROW));
      await button(page, 'Append its days').click();
      await expect(page.locator('.composer-day li')).toHaveCount(2);
      await choose(page, 'Open a course…', saved('course.yaml', TOMORROW));
      await button(page, 'Replace my course').click();
      await expect(rowOf(page, 'Ann')).toContainText('Total points: 2 → 0');
      await button(page, 'Change the course').click();
      await expect(own.locator('.class-delivery')).toHaveText('All lab work sent');
      await own.goto(new URL('#home', own.url()).href);
      await expect(own.locator('.syllabus h1')).toHaveText('Tomorrow');
      await own.context().close();
    });

    await test.step('an export in a new browser waits for the grades', async () => {
      const other = await browser.newPage();
      await other.goto(server.instructor);
      await show(other, 'Gradebook');
      grades = await exported(other);
      expect(grades).toMatch(/"Ann","2026002",,0,0,,,,2,2,"Complete",.*the totals leave it out/);
      await other.context().close();
      await show(page, 'Gradebook');
      expect(await exported(page)).toBe(grades);
    });
  } finally {
    await server.kill();
  }
  expect(String(execFileSync(process.execPath, [COMMAND, 'grade', '--csv', '--jobs', '1', '--class', file]))).toBe(
    grades,
  );
});

test('an export right after a better result has that result’s grade', async ({ page }) => {
  const add = (name: string) =>
    page.locator('input[name="work"]').setInputFiles(`test/cases/instructors/${name}.result.json`);
  await page.goto('./class.html#gradebook');
  await add('worse');
  await expect(page.locator('td[data-standing="open"]')).toBeVisible({ timeout: 90_000 });
  await add('better');
  const [download] = await Promise.all([
    page.waitForEvent('download', { timeout: 120_000 }),
    button(page, 'Export CSV').click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8')).toContain(',1,6,6,6,"Complete"');
});

test('a day prints as one handout, whose answers are only in the key', async ({ page }) => {
  const day = '[{chapter: lvm}, {lab: acl}, {lab: first-cluster, mode: challenge}, {drills: fencing}]';
  await page.goto('./class.html#course');
  await choose(page, 'Open a course…', saved('course.yaml', `title: Storage\ndays: [{activities: ${day}}]`));
  const printout = page.locator('.printout');

  await button(page, 'Handout').click();
  await expect(page.locator('.paper')).toHaveText([
    /Day 1.*Chapter.*Lab.*Drill/s,
    /The three layers of LVM.*Questions/s,
    /acl/,
    /first cluster/,
  ]);
  await expect(page.locator('.paper').last()).not.toContainText('pcs cluster setup');
  await expect(printout.locator('.paper-key')).toHaveCount(0);
  await expect(printout).not.toContainText('Solution');
  expect(await accessibilityProblems(page)).toEqual([]);

  await button(page, 'Back to the class').click();
  await button(page, 'Handout with answers').click();
  await expect(printout.locator('.paper-key').first()).toContainText('node2.example.com');
  await expect(page.locator('.paper').last()).toContainText('pcs cluster setup');
});

test('the remote steps through a chapter in large type, and runs its commands', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lecturer = new Student(page);
  await lecturer.open('en', { address: '#course=lvm&present' });
  const [slide, strip] = [page.locator('.chapter-slide'), page.locator('.presenter')];
  const press = async () => {
    const before = await strip.innerText();
    await page.keyboard.press('PageDown');
    await expect(strip).not.toHaveText(before, { useInnerText: true });
  };
  await expect(strip).toContainText(/1 \/ \d\d/);
  await expect(slide.locator('p').first()).toHaveCSS('font-size', /^(2[4-9]|3\d)px/);
  expect(await accessibilityProblems(page)).toEqual([]);

  while (!(await strip.innerText()).includes('Set up')) await press();
  await press();
  await expect(slide).toContainText('✓', { timeout: 90_000 });
  await press();
  await expect(slide).toContainText(/node1#.*lvm systemid/);
  await press();
  await expect.poll(() => lecturer.screen('node1')).toContain('system ID: node1');
  expect((await page.locator('.terminal-panel[data-machine="node1"]').boundingBox())?.height).toBeGreaterThan(400);

  await button(page, 'Leave').click();
  await expect(slide).toHaveCount(0);
  await expect(page.getByRole('heading', { name: 'The three layers of LVM' })).toBeInViewport();
});

test('in a lab, the remote opens the step of its command', async ({ page }) => {
  const lecturer = new Student(page);
  await lecturer.open('en', { address: '#lab=first-cluster&present' });
  const [step, strip] = [page.locator('.step[aria-current]'), page.locator('.presenter')];
  await expect(strip).toContainText(/0 \/ [1-9]/);
  await expect(step).toContainText('Create the cluster');
  for (const does of ['Run', 'Type']) {
    await page.keyboard.press('PageDown');
    await expect(strip).toContainText(does);
  }
  await lecturer.waitForPrompt('node1');
  await page.keyboard.press('PageDown');
  await expect(step).toContainText('Add a resource');
  await expect(step.getByText('pcs resource create')).toBeInViewport();
});

test('a reload keeps the edition that the lecturer chose, and the place of the remote', async ({ page }) => {
  const lecturer = new Student(page);
  await lecturer.open('en', { address: '#lab=whole-course&present', machine: 'host' });
  await button(page, 'Switch to the 2025 edition').click();
  const place = page.locator('.presenter').getByRole('status');
  await expect(place).toHaveText(/^0 \/ [1-9]/);
  await lecturer.waitForPrompt('host');
  for (const does of ['Run', 'Type']) {
    await page.keyboard.press('PageDown');
    await expect(page.locator('.presenter')).toContainText(does);
  }
  await lecturer.waitUntilSaved();
  await page.reload();

  await expect(page.getByText('For the slides of 2025.')).toBeVisible();
  await expect(place).toHaveText(/^1 \/ /);
});

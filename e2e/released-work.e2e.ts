import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type Locator, type Page, test } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { keepsGrade, type Paper, type Progress, storedWork, textOf } from '../test/released/stored';
import { chooseFile, expect, expectTexts, expectVerdicts, PATIENCE_MS, restoreStorage } from './released';
import { Student } from './student';

/** A release's list names that release's buttons. These are gone, and their links remain. */
const REMOVED_BUTTONS = new Map([['^Your skills$', '#skills']]);
const REWORDED_TEXTS = new Map([['The exercises of the 2025 edition', 'The labs of the 2025 edition']]);
/** A lab's goals appear a moment before its terminals are replaced. */
const SETTLE_MS = 1000;

test.use({ locale: 'en-US', contextOptions: { reducedMotion: 'reduce' } });
test.describe.configure({ timeout: 3 * PATIENCE_MS });
test.beforeEach(({ page }) => {
  page.on('dialog', (dialog) => dialog.accept());
});

const hashOf = (folder: string, link = '') => (link === '' || link.startsWith('#') ? link : textOf(folder, link));

async function visit(page: Page, hash: string): Promise<void> {
  await new Student(page).chooseSettings('en');
  await page.goto(`./${hash}`);
}

/** Returns the path of the saved file. */
async function download(button: Locator, name: string): Promise<string> {
  const started = button.page().waitForEvent('download');
  const path = test.info().outputPath(name);
  await button.click();
  await (await started).saveAs(path);
  return path;
}

async function expectToContinue(page: Page, { goals, shows, goon = [], after = {} }: Progress): Promise<void> {
  await expectVerdicts(page, goals);
  await expectTexts(page, shows);
  await page.waitForTimeout(SETTLE_MS);

  const student = new Student(page);
  for (const { node, cmd, matches = '' } of goon) {
    await student.focusTerminal(node);
    expect(await student.type(cmd, node, PATIENCE_MS), cmd).toMatch(new RegExp(matches, 'm'));
  }

  // A finished task shows its result in place of the goals.
  const passesAtFinish = goon.at(-1)?.cmd === 'lab finish' && Object.values(after).every((each) => each === 'met');
  const verdict = page.locator('[data-final="true"]').getByRole('heading', { name: 'Passed', exact: true });

  await (passesAtFinish ? expect(verdict).toBeVisible({ timeout: PATIENCE_MS }) : expectVerdicts(page, after));
}

async function expectGrades(page: Page, hash: string, papers: readonly Paper[]): Promise<void> {
  await page.goto(`class.html${hash}`);
  const timeLimit = page.locator('select:has(option[value="60"])');
  await timeLimit.selectOption(await timeLimit.locator('option').last().getAttribute('value'));
  await page.locator('input[name="results"]').setInputFiles(papers.map(({ file }) => file));

  for (const { file, name, standing, points, note } of papers) {
    const row = page.locator(`tr[data-source="${basename(file)}"]`);
    await expect(row).toHaveAttribute('data-standing', standing);
    await expect(row).toContainText(name);
    if (note) await expect(row).toContainText(note);
    const shown = await row.innerText();
    if (points) expect(keepsGrade(shown, points), `${shown} had ${points}`).toBe(true);
  }
}

for (const { name, folder, lab, papers } of storedWork('results'))
  test(`${name}: the class page gives the same grades`, async ({ page }) => {
    const located = papers.map((paper) => ({ ...paper, file: join(folder, paper.file) }));
    await expectGrades(page, hashOf(folder, lab), located);
  });

for (const { name, folder, link, zip, student, ...progress } of storedWork('lab'))
  test(`${name}: the lab opens`, async ({ page }) => {
    await visit(page, hashOf(folder, link) + (student ? `&student=${student}` : ''));
    if (zip) {
      await new Student(page).waitForPrompt('node1', PATIENCE_MS);
      await page.locator('[data-goal]').first().waitFor();
      await page.locator('.lab-title').click();
      await chooseFile(page, /zip/i, join(folder, zip));
    }
    await expectToContinue(page, progress);
  });

for (const { name, folder, link, lab, ...progress } of storedWork('run'))
  test(`${name}: the run is replayed`, async ({ page }) => {
    await visit(page, hashOf(folder, lab ?? link));
    // The run of an instructor's own lab needs that lab to be open.
    if (lab) {
      await expectVerdicts(page, Object.fromEntries(Object.keys(progress.goals).map((id) => [id, null])));
      await page.waitForTimeout(SETTLE_MS);
      await page.evaluate((hash) => location.assign(hash), hashOf(folder, link));
    }
    await expectToContinue(page, progress);
  });

for (const { name, folder, link, storage, steps } of storedWork('page'))
  test(`${name}: the page shows the same`, async ({ page }) => {
    if (storage) await restoreStorage(page, textOf(folder, storage));
    await visit(page, hashOf(folder, link));
    for (const { link: next, click, check, shows } of steps) {
      const hash = next ?? REMOVED_BUTTONS.get(click ?? '');
      if (hash) await page.goto(`./${hash}`);
      else if (click)
        await page
          .getByRole('button', { name: new RegExp(click) })
          .first()
          .click();

      if (check) await page.getByRole('checkbox', { name: check }).check();

      const texts = shows?.map((text) => REWORDED_TEXTS.get(text) ?? text);
      await expectTexts(page, texts);
    }
  });

for (const { name, folder, lab, storage, ...work } of storedWork('work'))
  test(`${name}: the work can be finished and handed in`, async ({ page }) => {
    const { student = 'Student', standing = 'passed', points, note, ...progress } = work;
    await restoreStorage(page, textOf(folder, storage));
    await page.goto('./');
    await expectToContinue(page, progress);

    await page.locator('.top-bar .palette-button').click();
    await page
      .getByRole('option', { name: /Hand in|결과 제출/ })
      .first()
      .click();
    await page.locator('.hand-in input').first().fill(student);
    await page.keyboard.press('Enter');
    const file = await download(page.locator('.hand-in-save'), 'result.json');
    await expectGrades(page, hashOf(folder, lab), [{ file, name: student, standing, points, note }]);
  });

for (const { name, folder, storage, shows } of storedWork('draft'))
  test(`${name}: the studio saves the draft unchanged`, async ({ page }) => {
    const stored = textOf(folder, storage);
    const [{ key, files }] = JSON.parse(stored).drafts;
    await restoreStorage(page, stored);
    await page.goto(`studio.html#draft=${key}`);
    await expectTexts(page, shows);

    await page.getByRole('button', { name: 'Save as', exact: true }).click();
    const saved = unzipSync(readFileSync(await download(page.getByRole('menuitem', { name: 'Zip' }), 'lab.zip')));
    for (const file of ['lab.yaml', 'ko.md', 'en.md', 'before.sh', 'exercise.md', 'right/1.sh'])
      expect(saved[file] && strFromU8(saved[file]), file).toBe(files[file]);
  });

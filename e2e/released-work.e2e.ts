import { basename, join } from 'node:path';
import { type Page, test } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { isLeftOpen } from '../test/released/is-left-open';
import { hashOf, keepsGrade, type Paper, type Progress, storedWork, textOf } from '../test/released/stored';
import { downloaded, handIn } from './class';
import { saved } from './live-class';
import { chooseFile, expect, expectTexts, expectVerdicts, PATIENCE_MS, restoreStorage } from './released';
import { Student } from './student';

/** A release's list names that release's buttons. These are gone, and their links remain. */
const REMOVED_BUTTONS = new Map([['^Your skills$', '#skills']]);
/** These have moved, and another button leads to them. */
const BUTTONS_BEFORE = new Map([['Your runbook', 'See the result']]);
/** A lab's goals appear a moment before its terminals are replaced. */
const SETTLE_MS = 1000;

test.use({ locale: 'en-US' });
test.describe.configure({ timeout: 3 * PATIENCE_MS });
test.beforeEach(({ page }) => {
  page.on('dialog', (dialog) => dialog.accept());
});

async function visit(page: Page, hash: string): Promise<void> {
  await new Student(page).chooseSettings('en');
  await page.goto(`./${hash}`);
}

/** test/released/continued-work.release.test.ts goes on from here. */
async function expectOpened(page: Page, { goals, shows }: Progress): Promise<void> {
  await expectVerdicts(page, goals);
  await expectTexts(page, shows);
}

async function expectGrades(page: Page, hash: string, papers: readonly Paper[]): Promise<void> {
  await page.goto(`class.html${hash}`);
  const timeLimit = page.locator('select:has(option[value="60"])');
  await timeLimit.selectOption(await timeLimit.locator('option').last().getAttribute('value'));
  await page.locator('input[name="results"]').setInputFiles(papers.map(({ file }) => file));

  for (const { file, name, standing, points, note } of papers) {
    const row = page.locator(`tr[data-source="${basename(file)}"]`);
    // A result that failed its test is left open too, with the same points from its replay.
    const expected = isLeftOpen(file) ? 'unverified' : standing === 'open' ? /^(open|unverified)$/ : standing;
    await expect(row).toHaveAttribute('data-standing', expected);
    await expect(row).toContainText(name);
    if (note) await expect(row).toContainText(note);
    const shown = await row.innerText();
    if (points) expect(keepsGrade(shown, points), `${shown} had ${points}`).toBe(true);
  }
}

/**
 * test/released/grades.release.test.ts grades every set. The page shows those with notes, and these: the oldest, one that needs
 * an earlier revision of a course's lab, and one with customers.
 */
const SHOWN_RESULTS = ['0.1.0 results-monday', '0.4.0 results-challenge', '1.4.0 results-kiosk'];
const RESULTS = storedWork('results').filter(
  ({ name, papers }) => SHOWN_RESULTS.includes(name) || papers.some(({ note }) => note),
);

for (const { name, folder, lab, papers } of RESULTS)
  test(`${name}: the class page gives the same grades`, async ({ page }) => {
    const located = papers.map((paper) => ({ ...paper, file: join(folder, paper.file) }));
    await expectGrades(page, hashOf(folder, lab), located);
  });

for (const { name, folder, link, zip, student, ...progress } of storedWork('lab'))
  test(`${name}: the lab opens`, async ({ page }) => {
    await visit(page, hashOf(folder, link) + (student ? `&student=${student}` : ''));
    if (zip) {
      await new Student(page).waitForPrompt('node1', PATIENCE_MS);
      await page.locator('[data-goal]').first().waitFor({ state: 'attached' });
      await page.locator('.lab-title').click();
      await chooseFile(page, /zip/i, join(folder, zip));
    }
    await expectOpened(page, progress);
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
    await expectOpened(page, progress);
  });

for (const { name, folder, link, storage, steps } of storedWork('page'))
  test(`${name}: the page shows the same`, async ({ page }) => {
    if (storage) await restoreStorage(page, textOf(folder, storage));
    await visit(page, hashOf(folder, link));
    for (const { link: next, click, check, shows } of steps) {
      const before = BUTTONS_BEFORE.get(click ?? '');
      if (before) await page.getByRole('button', { name: before }).click();

      const hash = next ?? REMOVED_BUTTONS.get(click ?? '');
      if (hash) await page.goto(`./${hash}`);
      else if (click)
        await page
          .getByRole('button', { name: new RegExp(click) })
          .first()
          .click();

      if (check) await page.getByRole('checkbox', { name: check }).check();

      await expectTexts(page, shows);
    }
  });

for (const { name, folder, storage, ...progress } of storedWork('work'))
  test(`${name}: the work opens`, async ({ page }) => {
    await restoreStorage(page, textOf(folder, storage));
    await page.goto('./');
    await expectOpened(page, progress);
  });

test('the oldest work can be finished and handed in', async ({ page }) => {
  const [work] = storedWork('work');
  if (!work?.goon) throw new Error('the oldest work has no commands to go on with');

  await restoreStorage(page, textOf(work.folder, work.storage));
  await page.goto('./');
  await expectOpened(page, work);

  const student = new Student(page);
  for (const { node, cmd } of work.goon) {
    await student.focusTerminal(node);
    await student.type(cmd, node, PATIENCE_MS);
  }
  await expectVerdicts(page, work.after);

  const file = saved('result.json', (await handIn(page, 'Student')).file);
  await expectGrades(page, work.lab, [{ file, name: 'Student', standing: 'passed', points: work.points }]);
});

test('work that can no longer be verified says so before it is handed in, and offers to start over', async ({
  page,
}) => {
  await restoreStorage(page, textOf('test/released/1.3.0', 'continued.storage.json.br'));
  const student = new Student(page);
  await student.open('en');
  await student.focusTerminal('node1');
  await student.type('xfs_repair -L /dev/sdb; mount /dev/sdb /mnt', 'node1', PATIENCE_MS);
  await student.type('mv /mnt/lost+found/131 /mnt/1002.txt; umount /mnt', 'node1', PATIENCE_MS);

  const notice = page.getByRole('alert').filter({ hasText: 'this work can’t be verified' });
  await expect(notice).toBeVisible();
  await page.reload();
  await expectVerdicts(page, { found: 'met' });

  await notice.getByRole('button', { name: 'Start over' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
  await expect(notice).toHaveCount(0);
  await expectVerdicts(page, { found: 'unmet' });
});

for (const { name, folder, storage, shows } of storedWork('draft'))
  test(`${name}: the studio saves the draft unchanged`, async ({ page }) => {
    const stored = textOf(folder, storage);
    const [{ key, files, generated }] = JSON.parse(stored).drafts;
    await restoreStorage(page, stored);
    await page.goto(`studio.html#draft=${key}`);
    await expectTexts(page, shows);

    if (generated) await page.getByRole('button', { name: 'Files', exact: true }).click();
    await page.getByRole('button', { name: 'Save as', exact: true }).click();
    const zipped = unzipSync(await downloaded(page.getByRole('menuitem', { name: 'Zip with solutions' })));
    for (const file of ['lab.yaml', 'ko.md', 'en.md', 'before.sh', 'exercise.md', 'right/1.sh'])
      expect(zipped[file] && strFromU8(zipped[file]), file).toBe(files[file]);
  });

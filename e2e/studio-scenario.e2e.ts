import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { checkResults, handIn, rowOf } from './class';
import { Instructor } from './instructor';
import { ScenarioAuthor } from './scenario-author';
import { followTutorial } from './scenario-tutorial';
import { Student } from './student';

const FOLDER = 'test/cases/instructors/crossed-fence';

const commandsOf = (file: string) => readFileSync(`${FOLDER}/${file}`, 'utf8').match(/(?<=^node\d# ).*/gm) ?? [];

const accessibilityProblems = async (page: Page) =>
  (await new AxeBuilder({ page }).exclude('.xterm').analyze()).violations;

/** Counts the clicks, and the Tab keys that stand in for one. */
async function countActions(page: Page): Promise<() => number> {
  let count = 0;
  await page.exposeFunction('countAction', () => count++);
  await page.addInitScript(`
    addEventListener('click', () => countAction(), true);
    addEventListener('keydown', ({ key }) => key === 'Tab' && countAction(), true);
  `);
  return () => count;
}

test.use({ locale: 'en-US', viewport: { width: 1366, height: 768 }, actionTimeout: 30_000 });
test.describe.configure({ timeout: 360_000 });

test('crossed-fence takes at most 12 actions, and its link grades rightly', async ({ page, browser, baseURL }) => {
  const author = new ScenarioAuthor(page);
  const actions = await countActions(page);
  const [, title = '', text = ''] = /^# (.*?)\s*\n(.*)/s.exec(readFileSync(`${FOLDER}/en.md`, 'utf8')) ?? [];

  await author.begin('Two nodes');
  await author.type(...commandsOf('break.sh'));
  await author.next('repair');
  await author.type(...commandsOf('solution.sh'));
  await author.next('test');
  await author.waitForComparison();

  const survivor = page.getByRole('listitem', { name: 'The link is cut', exact: true }).getByText('node1 survives');
  if ((await survivor.getAttribute('aria-pressed')) === 'false') await survivor.click();

  await author.next('ticket');
  await author.writeTicket(title, text);
  await author.next('handOut');
  await author.expectProof();
  await author.button('Copy the link').click();
  await expect(author.button('Copied')).toBeVisible();

  const link = await page.evaluate(() => navigator.clipboard.readText());
  test.info().annotations.push({ type: 'measured', description: `${actions()} actions, ${link.length} characters` });
  expect(actions()).toBeGreaterThan(0);
  expect(actions()).toBeLessThanOrEqual(12);
  expect(link.length).toBeLessThan(5000);

  const results: Record<string, string> = {};
  for (const attempt of ['right', 'wrong']) {
    const profile = await browser.newContext({ baseURL });
    const student = new Student(await profile.newPage());
    await student.open('en', { address: link });
    await student.focusTerminal('node1');
    await student.type('history', 'node1');
    expect(await student.screen('node1')).toMatch(/^ +1 +history$/m);

    for (const line of [...commandsOf(`${attempt}.sh`), 'sleep 20']) await student.type(line, 'node1');
    await student.waitForGoals();
    results[`${attempt}.json`] = (await handIn(student.page, attempt)).file;
    await profile.close();
  }

  await checkResults(page, link, results);
  await expect(rowOf(page, 'right.json')).toHaveAttribute('data-standing', 'passed');
  await expect(rowOf(page, 'wrong.json')).toHaveAttribute('data-standing', 'open');
});

test('recorded lines and faults outlive a reload, and a step is redone without the others', async ({ page }) => {
  const author = new ScenarioAuthor(page);
  page.on('dialog', (dialog) => dialog.accept());

  await author.begin('Two nodes');
  await author.type('pcs stauts', 'touch slip', 'pcs resource disable website', 'pcs status');
  await author.button('Faults').click();
  await author.button('Cut the link').click();
  await expect(author.button('Test')).toHaveAttribute('aria-pressed', 'true');
  await expect(author.lines('damage').last()).toContainText('node1 – node2');
  await expect(page.getByText('This fault will be proposed as a test.')).toBeVisible();

  await page.reload();
  await expect(author.lines('damage')).toContainText(['touch slip', 'disable website', 'Cut the link']);
  await expect(page.getByText('2 lines left out')).toBeVisible();
  await author.type();
  expect.soft(await accessibilityProblems(page)).toEqual([]);

  await author.button('Remove: touch slip').dblclick();
  await expect(author.lines('damage')).toHaveCount(2);
  await expect.poll(() => author.terminal.screen('node1')).toContain('Cluster state restored');
  await author.type();
  expect(await author.terminal.type('ls slip', 'node1')).toContain('No such file');

  await author.next('repair');
  await author.type('pcs resource enable website');
  await expect(author.lines('repair')).toHaveCount(1);

  await author.button('Break it').click();
  await author.button('Redo this step').click();
  await expect(author.lines('damage')).toHaveCount(0);
  await author.type('pcs resource meta website target-role=Stopped');
  await expect(author.lines('repair')).toContainText(['enable website']);
});

test('a fault is watched and added, and edits in Files are kept, also in a zip', async ({ page }) => {
  const author = new ScenarioAuthor(page);
  const instructor = new Instructor(page);
  const rows = page.locator('[data-chosen] > input');

  await author.begin('Two nodes');
  await author.type('pcs stonith update fence pcmk_delay_base=');
  await author.next('repair');
  await author.type('pcs stonith update fence pcmk_delay_base=node1:5s');
  await author.next('test');
  await author.waitForComparison();
  expect.soft(await accessibilityProblems(page)).toEqual([]);

  await author.button('Watch: The link is cut').click();
  for (const side of ['Broken', 'Repaired'])
    await expect(instructor.panel(side).locator('.card[data-machine="node1"]')).toBeVisible({ timeout: 60_000 });
  await author.button('Back to the tests').click();

  const common = await rows.count();
  await author.button('Add another fault').click();
  await author.button('Faults').click({ timeout: 60_000 });
  await author.button('Kill corosync').click();
  await expect(author.lines('repair')).toHaveCount(2);
  await author.next('test');
  await expect(rows).toHaveCount(common + 1, { timeout: 120_000 });
  await author.waitForComparison();

  await author.button('Add a check').click();
  await page.getByLabel('What students read').fill('Apache stays installed');
  await page.getByLabel('A command that succeeds only then').fill('rpm -q httpd');
  await author.button('Add').click();
  await expect(page.getByRole('checkbox', { name: 'Apache stays installed' })).toBeChecked({ timeout: 120_000 });
  await author.waitForComparison();

  await author.next('ticket');
  await expect(page.getByText('node1 survives')).toBeVisible();
  await author.writeTicket('First title', 'From the steps.');
  await author.button('Files').click();
  await instructor.append('en.md', ' By hand.');
  await author.button('Steps').click();
  await page.getByLabel('Title', { exact: true }).fill('Second title');
  await expect(page.getByText('the steps no longer change: en.md')).toBeVisible();

  await author.button('Files').click();
  await expect(instructor.panel('Preview')).toContainText('From the steps. By hand.');
  await author.button(/^lab\.yaml/).click();
  await expect(instructor.editor).toContainText('Second title');

  const [zip] = await Promise.all([page.waitForEvent('download'), instructor.saveAs('Zip with solutions')]);
  await author.button('New or open').click();
  await instructor.importZip(readFileSync(await zip.path()));
  await author.waitForComparison();
  await expect(rows).toHaveCount(common + 2);
  await expect(author.lines('repair')).toContainText(['node1:5s']);
  await expect(page.getByText('the steps no longer change: lab.yaml')).toBeVisible();
});

for (const language of ['en', 'ko'] as const)
  test.describe(language, () => {
    test.use({ locale: language });

    test("the instructors' tutorial makes a proved scenario", ({ page }) => followTutorial(page, language));
  });

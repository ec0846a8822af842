import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { checkResults, handIn, rowOf } from './class';
import { Instructor } from './instructor';
import { Student } from './student';

const FOLDER = 'test/cases/instructors/crossed-fence';

const commandsOf = (file: string) => readFileSync(`${FOLDER}/${file}`, 'utf8').match(/(?<=^node\d# ).*/gm) ?? [];

test.use({ locale: 'en-US', viewport: { width: 1366, height: 768 }, actionTimeout: 30_000 });

test("a recorded fault becomes the lab's test, and students can't recall the damage", async ({
  page,
  browser,
  baseURL,
}) => {
  const instructor = new Instructor(page);
  await page.goto('./studio.html');
  await instructor.importZip({
    'lab.yaml': 'id: pair\nformat: 13\ntitle: Pair\nworld: after-practice-pair\nmachines: [node1, node2]\ngoals: []\n',
    'en.md': '# Pair\n',
    'solution.sh': '',
  });
  await expect(instructor.button('Record')).toBeEnabled();
  await instructor.type('node1', ...commandsOf('break.sh'));
  await instructor.button('More actions').click();
  await page.getByRole('menuitem', { name: 'New lab from this state' }).click();
  await expect(instructor.editor).toContainText('start.json.gz');

  await instructor.append('en.md', readFileSync(`${FOLDER}/en.md`, 'utf8'));
  await instructor.button('Record').click();
  await expect(instructor.button('Stop')).toBeEnabled();
  await instructor.type('node1', ...commandsOf('solution.sh'));
  await page.getByRole('tab', { name: 'Faults' }).click();
  await page.getByRole('button', { name: 'Cut the link' }).click();
  await page.getByRole('tab', { name: 'Files' }).click();
  await instructor.button('Stop').click();
  await expect(instructor.editor).toContainText('# fault# {kind: link');

  await instructor.button('Propose goals').click();
  const survivor = page.getByRole('checkbox', { name: 'After a network split, node1 stays up.' });
  await expect(survivor).toBeChecked({ timeout: 120_000 });
  await instructor.button(/^Add \d to lab.yaml$/).click();
  const link = await instructor.link();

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

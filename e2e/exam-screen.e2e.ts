import { expect, type Locator, type Page, test } from '@playwright/test';
import { COURSE, HANDOUT, ROSTER } from '../src/classroom/gradebook/entries';
import { classClient } from '../src/classroom/live/client';
import type { JournalEntry } from '../src/engine/replay/journal';
import { RELEASE } from '../src/kernel/release';
import { accessibilityProblems } from './axe';
import { downloaded } from './class';
import { clientOf, startClassServer } from './class-server';
import { button, choose, LAB, rowOf, saved, show } from './live-class';

const EXAM = 'two-files';
const COURSE_FILES = JSON.stringify({
  'course.yaml': 'title: Course\ndays: [{activities: [{lab: final}, {lab: mock-exam}, {drills: any}]}]',
  'labs/final/lab.yaml': `${LAB['lab.yaml']}format: 12\nminutes: 30\ngradeAfterRestart: true\n`,
  'labs/final/en.md': LAB['en.md'],
  'labs/final/solution.sh': LAB['solution.sh'],
});
const GRADED = { timeout: 60_000 };

test.use({ actionTimeout: 30_000 });

/** Entry `number` of a journal: the command, typed in a new terminal. */
function typed(number: number, command: string): JournalEntry {
  const time = (number + 1) * 600_000;
  const begins = { root: { start: { lab: EXAM, world: 'ready', seed: 0 } }, release: RELEASE };
  return {
    branch: 0,
    begins: number === 0 ? begins : undefined,
    kept: 2 * number,
    input: [
      { time, deed: { kind: 'open', terminal: number, machine: 'node1', columns: 80, rows: 24 } },
      { time: time + 1_000, deed: { kind: 'keys', terminal: number, data: `${command}\r` } },
    ],
    end: { time: time + 2_000 },
  };
}

async function change(within: Page | Locator, name: string, fields: Record<string, string> = {}): Promise<void> {
  await within.getByRole('button', { name, exact: true }).click();
  const form = within.locator('.exam-form');
  for (const [label, value] of Object.entries(fields)) await form.getByLabel(label).fill(value);
  await form.locator('[type=submit]').click();
  await expect(form).toHaveCount(0);
}

test('the instructor runs an exam from one screen, and a backup keeps its sittings', async ({ page }) => {
  test.slow();
  let server = await startClassServer(test.info().outputPath('class.db'));
  try {
    const instructor = clientOf(server.instructor);
    for (const key of [COURSE, HANDOUT]) await instructor.saveEntry(key, COURSE_FILES);
    await instructor.saveEntry(
      ROSTER,
      JSON.stringify(['Student C', '=Absent'].map((name) => ({ name, id: '', email: '' }))),
    );
    const student = classClient(server.students, (await clientOf(server.students).join('student c')).code);
    const begin = () => student.openSitting({ lab: EXAM, number: 1, branch: 'a' });
    const row = rowOf(page, 'Student C');

    await page.goto(server.instructor);
    await show(page, 'Exams');
    await expect(page.getByRole('option')).toHaveCount(3);
    await change(page, 'Settings', { Opens: '2999-01-01T09:00' });
    await expect(begin()).rejects.toThrow('not-open');
    await change(page, 'Settings', { Opens: '' });
    await expect(begin()).rejects.toThrow('not-open');
    await change(page, 'Open now');

    const { sitting } = await begin();
    await student.sendInput(sitting.id, { branch: 'a', from: 0, entries: [typed(0, 'touch one')] });
    await change(row, 'Extra time', { Minutes: '20' });
    await expect(row.locator('.exam-time')).toHaveText(/^4\d:\d\d$/);
    expect(await accessibilityProblems(page)).toEqual([]);
    await show(page, 'Live');
    await expect(row).toContainText(/4\d:\d\d left/);

    await show(page, 'Exams');
    await change(page, 'Collect now');
    await student.sendInput(sitting.id, { branch: 'a', from: 1, entries: [typed(1, 'touch two')] });
    await expect(row).toContainText('Late input, not counted');
    await expect(row).toContainText('1 / 2', GRADED);
    await expect(row).toContainText('Not passed');

    await button(page, 'Details').click();
    await page.getByText('Typed lines').last().click();
    await expect(page.locator('.exam-version pre').last()).toHaveText('node1# touch one\nnode1# touch two');
    await change(page, 'Count this work');
    await page.getByRole('dialog').getByLabel('Close').click();
    await expect(row).toContainText('2 / 2', GRADED);

    await change(page, 'Release full results');
    expect((await student.review(sitting.id)).entries).toHaveLength(2);
    const sittings = String(await downloaded(button(page, 'Export sittings')));
    expect(sittings).toMatch(/'=Absent.*Not begun/);
    expect(sittings).toMatch(/Student C.*Collected.*2,2,2,.*Late input counted/);
    expect(String(await downloaded(button(page, 'Export changes')))).toMatch(/Student C.*Extra time \+20 min/);

    await show(page, 'Gradebook');
    const backup = saved('backup.json', await downloaded(button(page, 'Save backup')));
    await server.kill();
    server = await startClassServer(test.info().outputPath('new.db'));
    await page.goto(server.instructor);
    await show(page, 'Gradebook');
    await choose(page, 'Restore backup…', backup);
    await show(page, 'Exams');
    await expect.poll(async () => String(await downloaded(button(page, 'Export sittings'))), GRADED).toBe(sittings);
  } finally {
    await server.kill();
  }
});

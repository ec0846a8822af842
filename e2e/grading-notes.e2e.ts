import { expect, type Page, test } from '@playwright/test';
import { packLink } from '../src/lab/format/pack';
import { handIn } from './class';
import { type Language, Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const SLOW = { timeout: 120_000 };
const JOB = '(sleep 3000; touch two)';

const hasFile = (file: string) => ({ probe: { machine: 'node1', run: `test -f /root/${file}` }, otherwise: 'missing' });

function labAddress(files: readonly string[], fields: object = {}): string {
  const goals = files.map((id) => ({ id, text: `Create ${id}`, checks: [hasFile(id)] }));
  const lab = { id: 'files', title: 'Files', world: 'bare', unaided: true, machines: ['node1'], goals, ...fields };

  return `./#${packLink({ 'lab.yaml': JSON.stringify(lab), 'en.md': 'Files', 'solution.sh': 'node1# touch one two\n' })}`;
}

async function openLab(page: Page, language: Language, address: string): Promise<Student> {
  const student = new Student(page);
  await student.chooseSettings(language);
  await page.goto(address);
  await student.waitForPrompt('node1', SLOW.timeout);
  await student.focusTerminal('node1');

  return student;
}

test('a verdict names the background job that its test left out', async ({ page }, info) => {
  const exam = [{ id: 'kept', title: 'Kept', expect: [{ holds: "file('node1', '/root/one') != ''", text: 'Kept.' }] }];
  const student = await openLab(page, 'en', labAddress(['one'], { exam }));
  await student.type(`echo 1 > one; ${JOB} &`, 'node1');

  await page.getByRole('button', { name: 'Test my cluster' }).first().click();

  await expect(page.locator('.score-total h2')).toHaveText('Passed', SLOW);
  await expect(page.locator('.result').getByRole('alert')).toContainText(`background job on node1: ${JOB}`);
  await page.screenshot({ path: info.outputPath('verdict.png') });
});

test('finishing warns of a background job', async ({ page }, info) => {
  const student = await openLab(page, 'ko', labAddress(['one'], { gradeAfterRestart: true }));
  await student.type(`${JOB} &`, 'node1');

  await page.getByRole('button', { name: '끝내고 채점하기' }).click();

  await expect(page.getByRole('dialog').getByRole('alert')).toContainText(JOB);
  await page.screenshot({ path: info.outputPath('finish.png') });
});

test('a hand-in tells what the goals before a correction give', async ({ page }, info) => {
  const student = await openLab(page, 'en', labAddress(['one']));
  await student.type('touch one', 'node1');
  await page.goto(labAddress(['one', 'two']));
  await expect(page.getByText('Create two').first()).toBeVisible(SLOW);

  await handIn(page, 'Student A');

  await expect(page.locator('.hand-in')).toContainText('before a correction, this work earns 2 / 2', SLOW);
  await page.screenshot({ path: info.outputPath('hand-in.png') });
});

import { expect, type Page, test } from '@playwright/test';
import { parse } from 'yaml';
import { COURSE, ROSTER } from '../src/classroom/gradebook/entries';
import type { ClassClient } from '../src/classroom/live/client';
import { randomId } from '../src/classroom/live/joining';
import type { LabFiles } from '../src/lab/format/files';
import { accessibilityProblems } from './axe';
import { BrowserContents, textsIn } from './browser-contents';
import { clientOf, startClassServer } from './class-server';
import { expectSent, startExamClass } from './exam-class';
import { EXAM } from './exam-lab';
import { button, rowOf, show } from './live-class';
import { expectText, finish, PATIENT } from './sitting-page';

const TELLING_FIELDS = ['hint', 'nudge', 'diagnosis', 'explanation', 'repair', 'faults', 'answer', 'code'];
/** A shorter text may be an ordinary name or command. */
const TELLING_LENGTH = 24;

const OWN_LAB = {
  ...EXAM,
  'lab.yaml': `${EXAM['lab.yaml']}  - {id: why, text: Why?, checks: [{answer: "'the answer to the question'", otherwise: Wrong.}]}
hints: [{goal: one, nudge: The first step of the hint, diagnosis: The second step of the hint, command: {machine: node1, type: touch one}}]
`,
  'before.sh': 'node1# chmod 600 /etc/hosts /etc/hostname\n',
  'notes.md': 'The instructor’s private notes',
};

let close: (() => Promise<void>) | undefined;
test.afterEach(() => close?.());
test.use({ locale: 'en-US', actionTimeout: 60_000 });

function tellingTexts(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    TELLING_FIELDS.includes(key) ? textsIn(inner) : tellingTexts(inner),
  );
}

function secretsOf(paper: LabFiles): string[] {
  const fields = ['lab.yaml', 'tasks.json', 'drill.json'].flatMap((path) => tellingTexts(parse(paper[path] ?? '')));
  const setup = (paper['before.sh'] ?? '').split('\n').flatMap((line) => /^\w+# (.*)/.exec(line)?.[1] ?? []);
  return [...fields, ...setup].filter((text) => text.length >= TELLING_LENGTH && !paper['en.md']?.includes(text));
}

/** Sits the exam, then searches all that the browser had for what the released review shows, and for the `others`. */
async function expectSecretsKept(
  page: Page,
  contents: BrowserContents,
  instructor: ClassClient,
  others: string[] = [],
) {
  await button(page, 'Begin the exam').click();
  await expect(button(page, 'Finish and grade')).toBeVisible(PATIENT);
  await expectSent(page);
  const during = await contents.read(page);

  await finish(page);
  await expectText(page, 'Grade: 0 /');
  const texts = [during, await contents.read(page)].flatMap(Object.values);

  const [exam] = (await instructor.examsOverview()).exams;
  await instructor.changeExam({ id: randomId(), lab: exam?.lab ?? '', action: { kind: 'reviews', areReleased: true } });
  const review = page.waitForResponse(/\/sittings\/\w+$/);
  await button(page, 'See the full result').click();
  const { paper, seed } = await (await review).json();

  // A short number occurs by chance.
  const secrets = [...secretsOf(paper.files), ...others, ...(seed > 100_000 ? [String(seed)] : [])];
  expect(secrets.length).toBeGreaterThan(4);
  expect(secrets.filter((secret) => texts.some((text) => text.includes(secret)))).toEqual([]);

  // The search reaches the paper's text and the files of its machines.
  for (const text of Object.values(during))
    expect([paper.files['en.md'], 'root:x:0:0'].filter((part) => !text.includes(part))).toEqual([]);
}

/** `review` is what the student's own review says of the planted fault. */
async function expectOwnPaper(page: Page, review: string) {
  const paper = page.locator('.paper');
  const fault = paper.getByRole('heading', { name: 'The planted fault' });

  await button(page, 'Details').click();
  await button(page, 'Paper').click();
  await expect(paper).toContainText(/Student A.*Repair the cluster/s);
  await expect(fault).toHaveCount(0);
  await button(page, 'Back to the class').click();

  await show(page, 'Gradebook');
  await button(page, 'Student A').click();
  await page.locator('summary', { hasText: 'Midterm' }).click();
  await button(page, 'Answer key').click();
  expect(review).toContain((await fault.innerText()).replace('The planted fault: ', ''));
  expect(await accessibilityProblems(page)).toEqual([]);
  await button(page, 'Back to the class').click();
}

test('an exam is set up in six actions, and an invited student’s browser gets none of its secrets', async ({
  page,
  browser,
}) => {
  test.slow();
  const server = await startClassServer(test.info().outputPath('class.db'));
  const student = await browser.newPage();
  close = () => student.close().finally(server.kill);
  const instructor = clientOf(server.instructor);
  await instructor.saveEntry(ROSTER, JSON.stringify([{ name: 'Student A', id: '1', email: '' }]));
  await page.goto(server.instructor);

  await show(page, 'Exams');
  await button(page, 'New exam').click();
  await page.getByLabel('Title').fill('Midterm');
  await expect(page.getByRole('region', { name: 'Sample paper' })).toContainText('Repair the cluster');
  expect(await accessibilityProblems(page)).toEqual([]);
  await button(page, 'Create exam').click();
  await button(page, 'Print invitations').click();
  await button(page, 'Print').click();

  const contents = new BrowserContents();
  contents.watch(student);
  await student.goto(await page.getByRole('region', { name: 'Student A' }).locator('code').innerText());
  await button(student, 'Join').click();
  await student.locator('[data-activity]', { hasText: 'Midterm' }).click();
  await expectText(student, 'This exam has not opened yet.');

  await button(page, 'Back to the class').click();
  await expectText(page, 'All papers are ready.');
  await expect(page.getByText('seed is public')).toHaveCount(0);
  await button(page, 'Settings').click();
  await page.getByLabel('Start code').fill('green heron');
  await button(page, 'Save').click();
  await expectText(page, 'with a start code');
  await button(page, 'Open now').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Open now' }).click();

  const course: LabFiles = JSON.parse((await instructor.entries(0)).find(({ key }) => key === COURSE)?.value ?? '');
  const { seed, secret } = JSON.parse(
    Object.entries(course).find(([path]) => path.endsWith('drill-set.json'))?.[1] ?? '',
  );
  await student.getByLabel('Start code').fill('Green Heron');
  await expectSecretsKept(student, contents, instructor, [String(seed), secret, 'green heron']);

  await expect(student.locator('[data-answer="fault"]')).toBeVisible(PATIENT);
  await expect(rowOf(page, 'Student A')).toContainText('Not passed');

  await expectOwnPaper(page, await student.locator('[data-answer="fault"]').innerText());
  await show(page, 'Live');
  await expect(rowOf(page, 'Student A')).toContainText('Finished');
});

test('an own lab keeps its checks, answers and other files on the server', async ({ browser }) => {
  const exam = await startExamClass(browser, 'three-files', { lab: 'three-files' }, OWN_LAB);
  close = exam.close;

  const contents = new BrowserContents();
  const { page } = await exam.computer(contents.watch);
  await expectSecretsKept(page, contents, exam.instructor, ['test -f /root/one', 'touch one', OWN_LAB['notes.md']]);
});

test('a drill made an exam keeps its cause on the server, and is marked as public', async ({ browser, page }) => {
  const exam = await startExamClass(browser, 'drill-set-3-1-fencing-beginner', { drills: 'fencing' });
  close = exam.close;
  await exam.change({ kind: 'settings', settings: { sittings: 1, minutes: 20 } });

  const contents = new BrowserContents();
  const student = await exam.computer(contents.watch);
  await expectSecretsKept(student.page, contents, exam.instructor);

  await page.goto(exam.instructorLink);
  await show(page, 'Exams');
  await expectText(page, 'This exam’s seed is public');
});

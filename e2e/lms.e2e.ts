import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, type FrameLocator, type Page, test } from '@playwright/test';
import { codesIn } from '../src/engine/class/code-text';
import { packLink } from '../src/lab/format/pack';
import { checkResults, downloaded, rowOf } from './class';
import { TestLms, verbOf } from './lms';
import { type PlayerWindow, startScormPlayer } from './scorm-player';

declare const window: PlayerWindow;

const inBothLanguages = (text: string) => ({ ko: text, en: text });
const goals = ['one', 'two'].map((id) => ({
  id,
  text: inBothLanguages(id),
  checks: [{ probe: { machine: 'node1', run: `test -f /root/${id}` }, otherwise: inBothLanguages('missing') }],
}));
const FILES = {
  'lab.yaml': JSON.stringify({
    id: 'files',
    title: inBothLanguages('파일 <one> & "two"'),
    world: 'bare',
    unaided: true,
    machines: ['node1'],
    goals,
  }),
  'ko.md': '파일',
  'en.md': 'Files',
  'solution.sh': 'node1# touch one two\n',
};
const LINK = `#${packLink(FILES)}`;

let lms: TestLms;
test.afterEach(() => lms?.close());
test.use({ locale: 'en-US' });

const expectReported = (frame: Page | FrameLocator, text: string) =>
  expect(frame.locator('output')).toContainText(text, { timeout: 45_000 });
const leave = (frame: Page | FrameLocator) => frame.getByRole('button', { name: 'Hand in and leave' }).click();
const type = (frame: Page | FrameLocator, line: string) =>
  frame.frameLocator('iframe').locator('[data-machine="node1"] .xterm-helper-textarea').pressSequentially(`${line}\n`);

const verbs = () =>
  lms.statements
    .map(verbOf)
    .filter((verb) => verb !== 'progressed')
    .join(' ');

/** Queries a manifest with the browser's XML parser. */
const queryManifest = (page: Page, manifest: string, selector: string) =>
  page.evaluate(
    ({ xml, selector }) =>
      [...new DOMParser().parseFromString(xml, 'text/xml').querySelectorAll(`parsererror, ${selector}`)].map(
        (each) => each.getAttribute('href') ?? each.textContent,
      ),
    { xml: lms.text(manifest), selector },
  );

async function launchScorm(page: Page, cmi: Record<string, unknown>): Promise<FrameLocator> {
  await page.goto(`${lms.address}/course.html`);
  const [href] = await queryManifest(page, 'imsmanifest.xml', 'resource');
  await page.evaluate(startScormPlayer, { cmi, href: href ?? '' });
  return page.frameLocator('iframe');
}

async function finishScorm(page: Page) {
  await leave(page.frameLocator('iframe'));
  await expectReported(page.frameLocator('iframe'), 'You may close');
  expect(await page.evaluate(() => [window.refusals, window.API.isTerminated()])).toEqual([[], true]);
  return JSON.parse(await page.evaluate(() => window.API.renderCMIToJSONString())).cmi;
}

const STUDENT = { student_id: 's1', student_name: '학생 가', credit: 'credit' };

/** Downloads the package and solves half of its lab. */
async function solveHalf(page: Page): Promise<FrameLocator> {
  await page.goto(`./class.html${LINK}`);
  lms = new TestLms(await downloaded(page.getByRole('button', { name: 'SCORM 1.2 package' })));
  await lms.listen();
  const frame = await launchScorm(page, { core: STUDENT });
  await expectReported(frame, 'LMS: 0%');
  await type(frame, 'touch one');
  await expectReported(frame, 'LMS: 50%');
  return frame;
}

/** Returns what the LMS has stored. */
async function firstScormSitting(page: Page) {
  await solveHalf(page);
  return finishScorm(page);
}

test('a SCORM 1.2 package from the class page reports to scorm-again', { tag: '@everyday' }, async ({ page }) => {
  const { core } = await firstScormSitting(page);
  expect(core).toMatchObject({ lesson_status: 'incomplete', exit: 'suspend', score: { raw: '50' } });
  expect([...(await queryManifest(page, 'imsmanifest.xml', 'file')), 'imsmanifest.xml'].sort()).toEqual(
    Object.keys(lms.files).sort(),
  );
});

test('a SCORM 1.2 package goes on at another computer', async ({ page, browser }) => {
  const half = await firstScormSitting(page);

  // Another student at the same computer must not get that work.
  let frame = await launchScorm(page, { core: { ...STUDENT, student_id: 's2' } });
  await expectReported(frame, 'LMS: 0%');

  const elsewhere = await (await browser.newContext()).newPage();
  frame = await launchScorm(elsewhere, half);
  await expectReported(frame, 'LMS: 50%');
  await type(frame, 'touch two');
  await expectReported(frame, 'LMS: 100%');
  const whole = await finishScorm(elsewhere);
  expect(whole.core).toMatchObject({ lesson_status: 'passed', score: { raw: '100' } });
  await elsewhere.close();

  await test.step('back at the first computer, the newer work is offered', async () => {
    frame = await launchScorm(page, whole);
    const goal = frame.frameLocator('iframe').locator('[data-goal="two"]');
    await expect(goal).toHaveAttribute('data-verdict', 'unmet');
    await frame.getByRole('button', { name: 'Open that work' }).click();
    await expect(goal).toHaveAttribute('data-verdict', 'met');
    await expect(frame.locator('aside')).toBeHidden();
  });

  // The report has a code from each of the two sittings, and the better one counts.
  await checkResults(page, LINK, { 'report.json': JSON.stringify(whole) }, 2);
  await expect(page.locator('tr[data-source^="report.json"]')).toHaveText([
    /학생 가 s1.*Superseded.*best result counts/,
    /학생 가 s1.*Complete/,
  ]);
});

for (const occasion of ['at hand-in', 'unasked'])
  test(`a score that was lost on its way is not called reported, and is sent afresh ${occasion}`, async ({ page }) => {
    const frame = await solveHalf(page);
    lms.isDown = true;
    await type(frame, 'touch two');
    await expectReported(frame, 'has not accepted');
    await leave(frame);
    await expectReported(frame, 'has not accepted');
    expect(lms.committed['cmi.core.score.raw']).toBe('50');

    lms.isDown = false;
    if (occasion === 'at hand-in') await finishScorm(page);
    await expectReported(frame, 'Score reported to the LMS: 100%, complete');
    const code = await page.evaluate(() => window.API.cmi.suspend_data);
    expect(lms.committed).toMatchObject({
      'cmi.core.score.raw': '100',
      'cmi.core.lesson_status': 'passed',
      'cmi.suspend_data': code,
    });
    expect(
      codesIn(JSON.stringify(Object.entries(lms.committed).filter(([key]) => key.includes('interactions')))),
    ).toEqual([code]);
  });

test('a score from a hidden tab is not called reported, and is sent again when the tab is back', async ({ page }) => {
  const frame = await solveHalf(page);
  const setHidden = async (isHidden: boolean) => {
    for (const each of page.frames().slice(0, 2))
      await each.evaluate((value) => {
        Object.defineProperty(document, 'hidden', { value, configurable: true });
        document.dispatchEvent(new Event('visibilitychange'));
      }, isHidden);
  };
  Object.assign(lms, { isDown: true, failsAfter: 5_000 });
  await setHidden(true);
  await type(frame, 'touch two');
  await expectReported(frame, '100%');
  await expect(frame.locator('output')).toContainText('Score sent');
  expect(lms.committed['cmi.core.score.raw']).toBe('50');

  lms.isDown = false;
  await setHidden(false);
  await expectReported(frame, 'Score reported to the LMS: 100%');
  expect(lms.committed['cmi.core.score.raw']).toBe('100');
});

test('in Moodle’s frame, the task and a terminal are both in view, and a button fills the screen', async ({ page }) => {
  await page.goto('./class.html#lab=first-cluster');
  lms = new TestLms(await downloaded(page.getByRole('button', { name: 'SCORM 1.2 package' })));
  await lms.listen();
  const frame = await launchScorm(page, { core: STUDENT });
  const lab = frame.frameLocator('iframe');
  await expectReported(frame, 'LMS: 0%');
  const typeIt = lab.getByRole('button', { name: 'Type it for me' }).first();
  await typeIt.click();
  for (const part of [typeIt, lab.locator('.small-terminal .xterm')]) {
    await expect(part).toBeVisible();
    await expect(part).toBeInViewport({ ratio: 0.9 });
  }

  await frame.getByRole('button', { name: 'Full screen' }).click();
  await expect(lab.locator('.small-page')).toHaveCount(0);
  await frame.getByRole('button', { name: 'Exit full screen' }).click();
  await expect(lab.locator('.small-page')).toBeVisible();
});

test("an exam's package gives the learner their own paper, and reports its grade", async ({ page }) => {
  const link = '#exam=set-1-5-30-2';
  await page.goto(`./class.html${link}`);
  lms = new TestLms(await downloaded(page.getByRole('button', { name: 'SCORM 1.2 package' })));
  await lms.listen();
  const frame = await launchScorm(page, { core: { ...STUDENT, student_name: '김민준', student_id: '' } });
  await frame.getByRole('button', { name: 'Full screen' }).click();

  const paper = frame.frameLocator('iframe');
  const terminal = paper.locator('.terminal-panel[data-machine="busan1"]');
  await expect(terminal).toContainText(']#', { timeout: 120_000 });
  await terminal
    .locator('textarea')
    .pressSequentially('pcs resource update website op monitor interval=8s timeout=30s --wait; echo exit=$?\n');
  await expect(terminal).toContainText('exit=0');
  await paper.getByRole('button', { name: 'Finish and grade' }).click();
  await paper.getByRole('button', { name: 'Grade now' }).click();
  await expect(paper.locator('.score-total')).toContainText('10 / 30', { timeout: 120_000 });

  const report = await finishScorm(page);
  expect(Math.floor(report.core.score.raw)).toBe(33);

  await page.goto(`./class.html${link}`);
  await page.getByLabel('Or paste result codes').fill(report.suspend_data);
  await page.locator('.class-codes button').click();
  await expect(rowOf(page, 'pasted')).toContainText(/김민준.*10 \/ 30/, { timeout: 120_000 });
});

test('a cmi5 package from the command line keeps the rules for assignable units', async ({ page }, info) => {
  const [folder, zip] = [info.outputPath('files'), info.outputPath('cmi5.zip')];
  mkdirSync(folder);
  for (const [name, text] of Object.entries(FILES)) writeFileSync(`${folder}/${name}`, text);
  execFileSync(process.execPath, ['bin/quorate.mjs', 'package', 'cmi5', folder, '-o', zip]);
  lms = new TestLms(readFileSync(zip));
  await lms.listen();
  expect(await queryManifest(page, 'cmi5.xml', 'au > title > [lang="ko-KR"]')).toEqual(['파일 <one> & "two"']);

  await page.goto(lms.launch());
  await expectReported(page, 'LMS: 0%');
  expect((await new AxeBuilder({ page }).include('.lms > header').analyze()).violations).toEqual([]);
  lms.isDown = true;
  await type(page, 'touch one two');
  await expectReported(page, 'HTTP 503');
  lms.isDown = false;
  await leave(page);
  await page.waitForURL(/course\.html/);
  expect(verbs()).toBe('initialized completed passed terminated');

  // No statement is repeated, and navigating away also terminates the session.
  await page.goto(lms.launch());
  await expectReported(page, 'LMS: 100%');
  await page.goto(`${lms.address}/course.html`);
  await expect.poll(verbs).toBe('initialized completed passed terminated initialized terminated');
  const before = lms.statements.length;
  await page.goto(lms.launch('Review'));
  await leave(page);
  await page.waitForURL(/course\.html/);
  expect(lms.statements.slice(before).map(verbOf)).toEqual(['initialized', 'terminated']);
  expect(lms.violations).toEqual([]);

  const passed = lms.statements.find((statement) => verbOf(statement) === 'passed');
  expect(passed?.result?.score?.scaled).toBe(1);
  await checkResults(page, LINK, { 'statement.json': JSON.stringify(passed) });
  await expect(rowOf(page, 'statement.json')).toHaveAttribute('data-standing', 'passed');
});

test('a cmi5 lab handed in below the mastery score has failed, and passes in a later session', async ({ page }) => {
  const lab = { ...JSON.parse(FILES['lab.yaml']), goals: [goals[0], { ...goals[1], level: 'extended' }] };
  await page.goto(`./class.html#${packLink({ ...FILES, 'lab.yaml': JSON.stringify(lab) })}`);
  lms = new TestLms(await downloaded(page.getByRole('button', { name: 'cmi5 package' })));
  await lms.listen();
  for (const [done, { id }] of goals.entries()) {
    await page.goto(lms.launch());
    await expectReported(page, `LMS: ${50 * done}%`);
    await type(page, `touch ${id}`);
    await expectReported(page, `LMS: ${50 * (done + 1)}%`);
    await leave(page);
    await page.waitForURL(/course\.html/);
  }
  expect(verbs()).toBe('initialized completed failed terminated initialized passed terminated');
  expect(lms.violations).toEqual([]);
});

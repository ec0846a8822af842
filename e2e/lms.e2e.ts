import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { packLink } from '../src/lab/format/pack';
import { TestLms, verbOf } from '../test/integration/lms/test-lms';
import { axeOf } from './axe';
import { checkResults, downloaded, rowOf } from './class';
import { LmsPlayer, queryManifest } from './lms-player';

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

const STUDENT = { student_id: 's1', student_name: '학생 가', credit: 'credit' };

/** Packing the whole site takes seconds, so tests share their packages. */
const packages = new Map<string, Buffer>();

/** Downloads a package from the class page, and gives it to a new LMS. */
async function upload(page: Page, link: string, standard = 'SCORM 1.2'): Promise<void> {
  const key = `${standard} ${link}`;
  let zip = packages.get(key);
  if (!zip) {
    await page.goto(`./class.html${link}`);
    zip = await downloaded(page.getByRole('button', { name: `${standard} package` }));
    packages.set(key, zip);
  }

  lms = new TestLms(zip);
  await lms.listen();
}

async function begin(page: Page, link = LINK): Promise<LmsPlayer> {
  await upload(page, link);
  const player = await LmsPlayer.scorm(page, lms, { core: STUDENT });
  await player.expectStatus('LMS: 0%');
  return player;
}

/** Solves half of the lab, and returns what the LMS has stored. */
async function firstScormSitting(page: Page) {
  const player = await begin(page);
  await player.type('touch one');
  await player.expectStatus('LMS: 50%');
  return player.finishScorm();
}

test('a SCORM 1.2 package from the class page reports to scorm-again', { tag: '@everyday' }, async ({ page }) => {
  const { core } = await firstScormSitting(page);
  expect(core).toMatchObject({ lesson_status: 'incomplete', exit: 'suspend', score: { raw: '50' } });
  expect([...(await queryManifest(page, lms.text('imsmanifest.xml'), 'file')), 'imsmanifest.xml'].sort()).toEqual(
    Object.keys(lms.files).sort(),
  );
});

test('a SCORM 1.2 package goes on at another computer', async ({ page, browser }) => {
  const half = await firstScormSitting(page);

  // Another student at the same computer must not get that work.
  let player = await LmsPlayer.scorm(page, lms, { core: { ...STUDENT, student_id: 's2' } });
  await player.expectStatus('LMS: 0%');

  const elsewhere = await (await browser.newContext()).newPage();
  player = await LmsPlayer.scorm(elsewhere, lms, half);
  await player.expectStatus('LMS: 50%');
  await player.type('touch two');
  await player.expectStatus('LMS: 100%');
  const whole = await player.finishScorm();
  expect(whole.core).toMatchObject({ lesson_status: 'passed', score: { raw: '100' } });
  await elsewhere.close();

  await test.step('back at the first computer, the newer work is offered', async () => {
    player = await LmsPlayer.scorm(page, lms, whole);
    const goal = player.lab.locator('[data-goal="two"]');
    await expect(goal).toHaveAttribute('data-verdict', 'unmet');
    await player.press('Open that work');
    await expect(goal).toHaveAttribute('data-verdict', 'met');
    await expect(player.offer).toBeHidden();
  });

  // The report has a code from each of the two sittings, and the better one counts.
  await checkResults(page, LINK, { 'report.json': JSON.stringify(whole) }, 2);
  await expect(page.locator('tr[data-source^="report.json"]')).toHaveText([
    /학생 가 s1.*Superseded.*best result counts/,
    /학생 가 s1.*Complete/,
  ]);
});

// Only a browser shows what became of a commit. test/integration/lms checks what is sent afresh.
test('a score that was lost, or sent from a hidden tab, is not called reported until it arrives', async ({ page }) => {
  const player = await begin(page);
  const score = () => lms.committed['cmi.core.score.raw'];

  await test.step('the server is down for a while', async () => {
    lms.isDown = true;
    await player.type('touch one');
    await player.expectError('has not accepted');
    await player.leave();
    await player.expectStatus('has not accepted');
    expect(score()).not.toBe('50');

    lms.isDown = false;
    await player.expectStatus('Score reported to the LMS: 50%');
    expect(score()).toBe('50');
  });

  await test.step('the tab is hidden for a while', async () => {
    Object.assign(lms, { isDown: true, failsAfter: 5_000 });
    await player.setHidden(true);
    await player.type('touch two');
    await player.expectStatus(/Score sent.*100%/);
    expect(score()).toBe('50');

    lms.isDown = false;
    await player.setHidden(false);
    await player.expectStatus('Score reported to the LMS: 100%, complete');
    expect(score()).toBe('100');
  });

  await player.finishScorm();
});

test('in Moodle’s frame, the task and a terminal are both in view, and a button fills the screen', async ({ page }) => {
  const player = await begin(page, '#lab=first-cluster');
  const { lab } = player;
  const typeIt = lab.getByRole('button', { name: 'Type it for me' }).first();
  await typeIt.click();
  for (const part of [typeIt, lab.locator('.small-terminal .xterm')]) {
    await expect(part).toBeVisible();
    await expect(part).toBeInViewport({ ratio: 0.9 });
  }

  await player.press('Full screen');
  await expect(lab.locator('.small-page')).toHaveCount(0);
  await player.press('Exit full screen');
  await expect(lab.locator('.small-page')).toBeVisible();
});

test("an exam's package gives the learner their own paper, and reports its grade", async ({ page }) => {
  const link = '#exam=set-1-5-30-2';
  await upload(page, link);
  const player = await LmsPlayer.scorm(page, lms, { core: { ...STUDENT, student_name: '김민준', student_id: '' } });
  await player.press('Full screen');

  const paper = player.lab;
  const terminal = paper.locator('.terminal-panel[data-machine="busan1"]');
  await expect(terminal).toContainText(']#', { timeout: 120_000 });
  await player.type('pcs resource update website op monitor interval=8s timeout=30s --wait; echo exit=$?', 'busan1');
  await expect(terminal).toContainText('exit=0');
  await player.finishExam();
  await expect(paper.locator('.score-total')).toContainText('10 / 30', { timeout: 120_000 });

  const report = await player.finishScorm();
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
  expect(await queryManifest(page, lms.text('cmi5.xml'), 'au > title > [lang="ko-KR"]')).toEqual([
    '파일 <one> & "two"',
  ]);

  const player = await LmsPlayer.cmi5(page, lms);
  await player.expectStatus('LMS: 0%');
  expect((await axeOf(page).include('.lms > header').analyze()).violations).toEqual([]);
  lms.isDown = true;
  await player.type('touch one two');
  await player.expectStatus('HTTP 503');
  lms.isDown = false;
  await player.leave();
  await page.waitForURL(/course\.html/);
  expect(lms.verbs()).toBe('initialized completed passed terminated');

  // No statement is repeated, and navigating away also terminates the session.
  await page.goto(lms.launch());
  await player.expectStatus('LMS: 100%');
  await page.goto(`${lms.address}/course.html`);
  await expect.poll(() => lms.verbs()).toBe('initialized completed passed terminated initialized terminated');
  const before = lms.statements.length;
  await page.goto(lms.launch('Review'));
  await player.leave();
  await page.waitForURL(/course\.html/);
  expect(lms.statements.slice(before).map(verbOf)).toEqual(['initialized', 'terminated']);
  expect(lms.violations).toEqual([]);

  const passed = lms.statements.find((statement) => verbOf(statement) === 'passed');
  expect(passed?.result?.score?.scaled).toBe(1);
  await checkResults(page, LINK, { 'statement.json': JSON.stringify(passed) });
  await expect(rowOf(page, 'statement.json')).toHaveAttribute('data-standing', 'passed');
});

test('a cmi5 package from the class page starts', async ({ page }) => {
  await upload(page, LINK, 'cmi5');
  const player = await LmsPlayer.cmi5(page, lms);
  await player.expectStatus('LMS: 0%');
  expect(lms.verbs()).toBe('initialized');
  expect(lms.violations).toEqual([]);
});

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { type Browser, expect, type Page, test } from '@playwright/test';
import { packZip } from '../src/lab/format/pack';
import { accessibilityProblems } from './axe';
import { checkResults, downloaded, handIn } from './class';
import { COMMAND, startClassServer } from './class-server';
import { drop } from './drop';
import { button, choose, classroomAt, LAB, openLab, rowOf, saved, show } from './live-class';
import { Student } from './student';

const HOST = 'classroom.test';
test.use(classroomAt(HOST));

const CHO = '<b>Cho</b>';
const ROSTER = `ID;Name\r\n1;Ann\r\n2;김민수\r\n3;${CHO}\r\n4;Dee\r\n`;

async function join(browser: Browser, link: string, field: string, text: string): Promise<Student> {
  const page = await browser.newPage();
  await page.goto(link.replace('127.0.0.1', HOST));
  await page.getByRole('dialog').getByLabel(field).fill(text);
  await page.keyboard.press('Enter');
  return openLab(page);
}

async function saveWorkAndLeave({ page }: Student, name: string): Promise<string> {
  await page.goto(new URL('#home', page.url()).href);
  const path = saved(`${name}.quorate.zip`, await downloaded(button(page, /^Save all/)));
  await page.context().close();
  return path;
}

async function exportGrades(page: Page): Promise<string> {
  await expect(page.locator('td[data-lab="two-files"]')).toHaveText([/1 \/ 2/, /2 \/ 2/, /2 \/ 2/, ''], {
    timeout: 90_000,
  });
  await expect(page.locator('.class-toolbar .spinner')).toHaveCount(0);
  return String(await downloaded(button(page, 'Export CSV')));
}

test('a live class gives the same gradebook as its students’ files', async ({ page, browser }) => {
  test.slow();
  const [file, roster] = [test.info().outputPath('class.db'), saved('roster.csv', ROSTER)];
  const work: string[] = [];
  let [course, grades] = ['', ''];
  let server = await startClassServer(file);
  try {
    await test.step('the instructor makes a course of three days', async () => {
      await page.goto(server.instructor);
      await expect(page.locator('.invitation code')).toHaveText(server.students);
      expect(page.url()).not.toContain('secret');
      await show(page, 'Course');
      await button(page, 'New course').click();
      await choose(page, 'Add your own lab (zip)…', saved('lab.zip', packZip(LAB)));
      for (const list of ['Add a lab', 'Add a drill']) {
        await button(page, 'Add a day').click();
        await page.getByLabel(list).last().selectOption({ index: 1 });
      }
      await expect(page.locator('.composer-day li')).toHaveCount(3);
      course = saved('course.zip', await downloaded(button(page, 'Zip with solutions')));
      await show(page, 'Gradebook');
      await choose(page, 'Roster…', roster);
      await rowOf(page, 'Dee').getByRole('textbox').fill('Ill');
      await show(page, 'Live');
    });

    await test.step('a student gets stuck and is seen', async () => {
      const ann = await join(browser, server.students, 'Your name', 'Ann');
      const row = rowOf(page, 'Ann');
      expect(await ann.page.evaluate(() => isSecureContext)).toBe(false);
      await ann.type('echo mine > one', 'node1');
      await ann.type('cat "<img src=x>"', 'node1');
      await expect(row).toContainText(/Create the file two.*<img src=x>.*No such file/s);
      await ann.page.evaluate(() => {
        const { now } = Date;
        Date.now = () => now() + 6 * 60_000;
      });
      await expect(row).toHaveAttribute('data-state', 'stuck');
      await expect(page.locator('.bottlenecks')).toContainText('1 may need helpCreate the file two');
      await button(ann.page, 'Raise hand').click();
      await expect(row).toHaveAttribute('data-state', 'hand');
      expect(await accessibilityProblems(page)).toEqual([]);
      await button(page, 'Lower hand').click();
      await expect(button(ann.page, 'Raise hand')).toBeVisible();

      const [tab] = await Promise.all([page.context().waitForEvent('page'), button(page, 'Open cluster').click()]);
      const copy = new Student(tab);
      await expect(tab.locator('.follow-steps')).toContainText('echo mine', { timeout: 90_000 });
      await expect(tab.locator('.follow')).toContainText('Copy of the cluster of Ann');
      await expect(tab.locator('.follow')).not.toContainText('lectur');
      await copy.focusTerminal('node1');
      expect(await copy.type('cat one', 'node1')).toContain('mine');
      await tab.close();

      await button(ann.page, 'What is shared').click();
      await button(ann.page, 'Pause sharing').click();
      await expect(row).toHaveAttribute('data-state', 'paused');
      await expect(row.locator('.live-activity, .live-goal, .live-error')).toHaveText(['', '', '']);
      await ann.page.keyboard.press('Escape');
      work.push(await saveWorkAndLeave(ann, 'ann'));
    });

    await test.step('another changes computers', async () => {
      const first = await join(browser, server.students, 'Your name', '김민수');
      await first.type('touch one', 'node1');
      await button(first.page, 'What is shared').click();
      await expect(first.page.getByRole('dialog')).toContainText('The class server has your latest work');
      const code = await first.page.locator('.personal-code').innerText();
      await first.page.context().close();
      const second = await join(browser, server.students, 'Personal code', code);
      await second.type('touch two', 'node1');
      await expect(rowOf(page, '김민수')).toHaveAttribute('data-state', 'done');
      await handIn(second.page);
      await expect(second.page.locator('.hand-in')).toContainText('The class server has received');
      work.push(await saveWorkAndLeave(second, 'kim'));
    });

    await test.step('a third works through a restart of the server', async () => {
      const cho = await join(browser, server.students, 'Your name', CHO);
      await expect(cho.page.locator('.class-bar')).not.toContainText('Downloading', { timeout: 90_000 });
      await server.kill();
      await expect(page.getByRole('alert')).toContainText('not reachable');
      await cho.type(`awk 'BEGIN { print 1 }' | tee one two`, 'node1');
      await cho.waitForGoals();
      await expect(cho.page.locator('.class-bar')).toContainText(/not reachable.*waiting to be sent/);
      server = await startClassServer(file, server.port);
      await expect(rowOf(page, CHO)).toHaveAttribute('data-state', 'done');
      await expect(cho.page.locator('.class-bar')).toHaveAttribute('data-state', 'sharing');
      work.push(await saveWorkAndLeave(cho, 'cho'));
    });

    await show(page, 'Gradebook');
    await page.reload();
    grades = await exportGrades(page);
    expect(grades).toMatch(/\n"Ann","1",,0,1,1,2,"Not complete",.*\n"Dee","4",,0,0,+"Absent","Ill"\r\n$/s);
    expect(await accessibilityProblems(page)).toEqual([]);
  } finally {
    await server.kill();
  }

  await test.step('without a server, and without a browser', async () => {
    await page.goto('./class.html#course');
    await choose(page, 'Open a course…', course);
    await expect(page.locator('.composer-day li')).toHaveCount(3);
    await show(page, 'Gradebook');
    await choose(page, 'Roster…', roster);
    await rowOf(page, 'Dee').getByRole('textbox').fill('Ill');
    for (const path of work) await drop(page, path);
    expect(await exportGrades(page)).toBe(grades);

    const backup = saved('backup.json', await downloaded(button(page, 'Save backup')));
    const other = await browser.newPage();
    await other.goto(page.url());
    await choose(other, 'Restore backup…', backup);
    expect(await exportGrades(other)).toBe(grades);

    const grade = (...args: string[]) =>
      String(execFileSync(process.execPath, [COMMAND, 'grade', '--csv', '--jobs', '1', ...args]));
    expect(grade('--class', file)).toBe(grades);
    expect(grade('--course', course, '--roster', roster, ...work)).toBe(grades.replace('"Ill"', ''));
  });
});

test('students who take turns at a computer each have their own progress', async ({ page }) => {
  const server = await startClassServer(test.info().outputPath('class.db'));
  const instructor = await page.context().newPage();
  const joinAs = async (name: string, isReturning = false) => {
    await page.goto(server.students);
    await page.getByRole('dialog').getByLabel('Your name').fill(name);
    await page.keyboard.press('Enter');
    if (isReturning) await button(instructor, 'Approve').click();
    await expect(page.locator('.class-bar')).toContainText(name);
    await expect(page.getByRole('dialog')).toHaveCount(0);
  };
  const signOut = async () => {
    await button(page, 'What is shared').click();
    await button(page, 'Sign out on this computer').click();
    await expect(page.locator('.class-bar')).toHaveCount(0, { timeout: 90_000 });
  };
  const expectSkill = async (level: string) => {
    await page.goto(new URL('#skills', page.url()).href);
    await expect(page.locator('summary', { hasText: 'Setup and membership' }).locator('..')).toContainText(level);
  };
  try {
    await joinAs('Ann');
    await page.goto(new URL('#lab=first-cluster', page.url()).href);
    const student = new Student(page);
    await student.waitForPrompt('node1');
    await student.focusTerminal('node1');
    await student.type('pcs cluster setup hello node{1,2,3}.example.com --enable --start --wait=90', 'node1');
    await expect(page.locator('[data-goal]').first()).toHaveAttribute('data-verdict', 'met');
    await expectSkill('Started');
    const work = saved('ann.quorate.zip', await downloaded(button(page, /^Save all/)));
    await signOut();
    await joinAs('Bob');
    await drop(page, work);
    await expect(page.locator('.work-report')).toContainText('not the one you joined the class with');
    await expectSkill('Not started');
    await signOut();
    await instructor.goto(server.instructor);
    await joinAs('Ann', true);
    await expectSkill('Started');
    await signOut();
    await joinAs('Bob', true);
    await page.goto(new URL('#lab=first-cluster', page.url()).href);
    await expect(page.locator('[data-goal]').first()).toContainText('There is no cluster yet');
  } finally {
    await server.kill();
  }
});

test('signing out waits for unsent work, and an unknown student is not told that theirs is sent', async ({ page }) => {
  const server = await startClassServer(test.info().outputPath('class.db'));
  const delivery = page.locator('.class-delivery');
  try {
    await page.goto(server.students);
    await page.getByRole('dialog').getByLabel('Your name').fill('Ann');
    await page.keyboard.press('Enter');
    await expect(delivery).toHaveText('All lab work sent', { timeout: 90_000 });

    await page.route('**/api/student/status', (route) =>
      route.fulfill({ status: 401, json: { problem: 'credential' } }),
    );
    await expect(page.locator('.class-bar')).toContainText('doesn’t accept');
    await expect(delivery).toHaveText('Lab work not sent yet');
    await page.unrouteAll();
    await expect(delivery).toHaveText('All lab work sent');

    await page.route('**/api/student/parts?*', (route) => route.abort());
    await page.goto(new URL('#lab=first-cluster', page.url()).href);
    await expect(page.locator('.class-bar')).toHaveAttribute('data-state', 'problem', { timeout: 90_000 });
    await button(page, 'What is shared').click();
    await button(page, 'Sign out on this computer').click();
    await expect(button(page, 'Sign out without sending')).toBeVisible();
    await page.unrouteAll();
    await expect(page.locator('.class-bar')).toHaveCount(0, { timeout: 90_000 });
  } finally {
    await server.kill();
  }
});

test('results of the first release, graded by lab, appear in the gradebook', async ({ page }) => {
  const released = (name: string) => readFileSync(`test/released/0.1.0/${name}`, 'utf8').trim();
  const files = ['monday-full', 'monday-namesake', 'first-full'].map((name) => [name, released(`${name}.result.json`)]);
  await checkResults(page, released('monday.link.txt'), Object.fromEntries(files));
  await show(page, 'Gradebook');
  await expect(page.locator('td[data-lab="first-cluster"][data-standing="passed"]')).toHaveCount(1, {
    timeout: 90_000,
  });
  await expect(page.locator('td[data-standing]')).toHaveText([/\d \/ \d/, /\d \/ \d/, /\d \/ \d/]);
});

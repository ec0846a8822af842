import { readFileSync } from 'node:fs';
import { type Browser, type BrowserContext, expect, type Page, test } from '@playwright/test';
import { COURSE, HANDOUT } from '../src/classroom/gradebook/entries';
import type { ClassClient } from '../src/classroom/live/client';
import { randomId } from '../src/classroom/live/joining';
import type { ExamAction } from '../src/classroom/sittings/changes';
import { syllabusFiles } from '../src/course/syllabus/files';
import type { LabFiles } from '../src/lab/format/files';
import { clientOf, startClassServer } from './class-server';
import { PATIENT } from './sitting-page';
import { Student } from './student';

/** A page that has sent nothing for this long is idle. */
const IDLE_MS = 2_000;

/** A served class with one student, whose course is the exam `lab`. The instructor acts through the server's API. */
export async function startExamClass(
  browser: Browser,
  lab: string,
  activity: object,
  files?: LabFiles,
  host = '127.0.0.1',
) {
  const file = test.info().outputPath('class.db');
  let server = await startClassServer(file);
  const instructor = clientOf(server.instructor);
  const member = await clientOf(server.students).join('Student A');
  const contexts: BrowserContext[] = [];

  const syllabus = JSON.stringify({ title: 'Exam day', days: [{ activities: [activity] }] });
  const course = JSON.stringify(syllabusFiles(syllabus, new Map(files && [[lab, files]])));
  for (const key of [COURSE, HANDOUT]) await instructor.saveEntry(key, course);

  return {
    instructor,
    member,
    change: (action: ExamAction) => instructor.changeExam({ id: randomId(), lab, action }),
    instructorLink: server.instructor,
    killServer: () => server.kill(),

    async restartServer() {
      server = await startClassServer(file, server.port);
    },

    /** Signs the student in at a new computer, and goes to the exam's page. */
    async computer(prepare?: (page: Page) => void): Promise<Student> {
      const context = await browser.newContext({ viewport: { width: 1366, height: 768 } });
      contexts.push(context);

      const page = await context.newPage();
      prepare?.(page);
      await page.goto(server.students.replace('127.0.0.1', host));
      await page.getByRole('dialog').getByLabel('Personal code').fill(member.code);
      await page.keyboard.press('Enter');
      await page.locator(`[data-activity$=" ${lab}"]`).click();
      return new Student(page);
    },

    async close() {
      for (const context of contexts) await context.close();
      await server.kill();
    },
  };
}

export const expectSent = (page: Page) => expect(page.locator('.class-delivery')).toHaveText('All lab work sent');

export const deliveryWidth = (page: Page): Promise<number> =>
  page.locator('.class-delivery').evaluate(({ clientWidth }) => clientWidth);

/** The class bar's messages resize the terminals as they come and go, and a resize is input too. */
export async function untilIdle(page: Page, instructor: ClassClient): Promise<void> {
  const received = async () => {
    const { exams } = await instructor.examsOverview();
    return exams.flatMap(({ sittings }) => sittings.flatMap(({ branches }) => branches.map(({ length }) => length)));
  };

  const bar = page.locator('.class-bar');
  await expect(bar).toHaveAttribute('data-state', 'sharing', PATIENT);
  await expect(bar).not.toContainText('Downloading', PATIENT);

  await expect(async () => {
    const before = await received();
    await page.waitForTimeout(IDLE_MS);
    expect(await received()).toEqual(before);
  }).toPass(PATIENT);
}

/** Sets the computer's date, for the page and its workers. */
export async function shiftDate(page: Page, minutes: number): Promise<void> {
  const shift = (ms: number) => {
    const { now } = Date;
    Date.now = () => now() + ms;
  };
  await page.evaluate(shift, minutes * 60_000);
  for (const worker of page.workers()) await worker.evaluate(shift, minutes * 60_000);
}

/** The engine's worker reads the date as it starts, so its script is changed on the way. */
export async function reloadWithDateShifted(page: Page, minutes: number): Promise<void> {
  const shift = `Date.now = () => new Date().getTime() + ${minutes * 60_000};`;
  await page.addInitScript(shift);
  await page.route(/\/assets\/.*worker.*\.js$/, async (route) => {
    const script = readFileSync(`dist${new URL(route.request().url()).pathname}`);
    await route.fulfill({ contentType: 'text/javascript', body: shift + script });
  });
  await page.reload();
}

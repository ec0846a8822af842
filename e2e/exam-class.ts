import { type Browser, type BrowserContext, expect, type Page, test } from '@playwright/test';
import { COURSE, HANDOUT } from '../src/classroom/gradebook/entries';
import { classClient } from '../src/classroom/live/client';
import { randomId } from '../src/classroom/live/joining';
import type { ExamAction } from '../src/classroom/sittings/changes';
import { syllabusFiles } from '../src/course/syllabus/files';
import type { LabFiles } from '../src/lab/format/files';
import { startClassServer } from './class-server';
import { Student } from './student';

const credentialIn = (link: string) => link.split('=').at(-1) ?? '';

/** A served class with one student, whose course is the exam `lab`. The instructor acts through the server's API. */
export async function startExamClass(browser: Browser, lab: string, activity: object, files?: LabFiles) {
  const file = test.info().outputPath('class.db');
  let server = await startClassServer(file);
  const instructor = classClient(server.instructor, credentialIn(server.instructor));
  const member = await classClient(server.students, credentialIn(server.students)).join('Student A');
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
    async computer(): Promise<Student> {
      const context = await browser.newContext({ viewport: { width: 1366, height: 768 } });
      contexts.push(context);

      const page = await context.newPage();
      await page.goto(server.students);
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

/** Sets the computer's date, for the page and its workers. */
export async function shiftDate(page: Page, minutes: number): Promise<void> {
  const shift = (ms: number) => {
    const { now } = Date;
    Date.now = () => now() + ms;
  };
  await page.evaluate(shift, minutes * 60_000);
  for (const worker of page.workers()) await worker.evaluate(shift, minutes * 60_000);
}

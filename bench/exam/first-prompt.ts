import type { Browser } from '@playwright/test';
import { clientOf, startClassServer } from '../../e2e/class-server';
import { courseChanges } from '../../src/classroom/gradebook/course-changes';
import type { ClassClient } from '../../src/classroom/live/client';
import { syllabusFiles } from '../../src/course/syllabus/files';
import { readSyllabus } from '../../src/course/syllabus/read';
import { labOfTaskCode } from '../../src/drills/tasks/link';
import type { LabFiles } from '../../src/lab/format/files';
import { untilPrompt } from '../waits/wait';

/** The default exam of 1.2.0. */
const RELEASED_EXAM = 'exam-set-2-77-60-0';

export async function handOut(instructor: ClassClient, lab: string, files: LabFiles): Promise<void> {
  const plan = JSON.stringify({ title: 'Exam', days: [{ activities: [{ lab }] }] });
  const course = readSyllabus(syllabusFiles(plan, new Map([[lab, files]])), []);
  for (const entry of courseChanges(new Map(), null, course)) await instructor.saveEntry(...entry);
}

/** Signs a student in at a new browser profile, and gives the ms from "Begin the exam" to the paper and a prompt. */
export async function waitInBrowser(browser: Browser, link: string, code: string): Promise<number> {
  const page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce', serviceWorkers: 'block' });
  try {
    page.setDefaultTimeout(120_000);
    await page.goto(link);
    await page.getByLabel('Personal code').fill(code);
    await page.keyboard.press('Enter');
    await page.locator('[data-activity]').click();
    await page.getByRole('button', { name: 'Begin the exam' }).click();

    const began = performance.now();
    await page.locator('.lab-header .time-left').waitFor();
    await untilPrompt(page);
    return Math.round(performance.now() - began);
  } finally {
    await page.close();
  }
}

/** The waits of `count` students, each alone on the server of an earlier release's checkout. */
export async function waitsInRelease(
  browser: Browser,
  checkout: string,
  file: string,
  count: number,
): Promise<number[]> {
  const server = await startClassServer(file, '0', `${checkout}/bin/quorate.mjs`);
  try {
    await handOut(clientOf(server.instructor), RELEASED_EXAM, labOfTaskCode(RELEASED_EXAM));

    const waits: number[] = [];
    while (waits.length < count) {
      const { code } = await clientOf(server.students).join(`Student ${waits.length}`);
      waits.push(await waitInBrowser(browser, server.students, code));
    }
    return waits;
  } finally {
    await server.kill();
  }
}

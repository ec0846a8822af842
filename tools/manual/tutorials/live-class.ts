/** The examples of the guides on a live class: its course, its gradebook and an exam. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { clientOf, startClassServer } from '../../../e2e/class-server';
import { type Language, Student } from '../../../e2e/student';
import { ROSTER } from '../../../src/classroom/gradebook/entries';
import { examMessages } from '../../../src/pages/class/exams/messages';
import { accessMessages } from '../../../src/pages/class/live/access-messages';
import { classMessages } from '../../../src/pages/class/messages';
import { liveMessages } from '../../../src/pages/student/classroom/live/messages';
import { sittingMessages } from '../../../src/pages/student/classroom/sittings/messages';
import { ADDRESS, SETUP } from './class';
import { button, expect, type OpenPage } from './steps';
import { localised, writePicture } from './write';

const MIDTERM = {
  en: { title: 'Midterm', student: 'Mina Kim' },
  ko: { title: '중간고사', student: '김민아' },
};

const show = (page: Page, view: string) => page.getByRole('link', { name: view, exact: true }).click();
const rowOf = (page: Page, name: string) => page.locator(`tr[data-student="${name}"]`);

/** Serves a class with this roster while `teach` runs. That gets the students' link, and `page` shows the class. */
async function withClass(page: Page, names: string[], teach: (link: string) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-tutorial-'));
  const server = await startClassServer(join(folder, 'class.db'), '0', 'bin/quorate.mjs');

  try {
    const roster = names.map((name, index) => ({ name, id: `s${101 + index}`, email: '' }));
    await clientOf(server.instructor).saveEntry(ROSTER, JSON.stringify(roster));
    await page.goto(server.instructor);
    await teach(server.students);
  } finally {
    await server.kill();
    rmSync(folder, { recursive: true });
  }
}

async function planCourse(page: Page): Promise<void> {
  const add = (list: string, value: string) => page.getByLabel(list).last().selectOption(value);
  await show(page, 'Course');
  await button(page, 'New course').click();
  await page.getByLabel('Course title').fill('Pacemaker in two days');
  await page.keyboard.press('Tab');

  await add('Add a chapter', 'quorum');
  await add('Add a lab', 'first-cluster');
  await button(page, 'Add a day').click();
  await add('Add a lab', 'fence-race');
  await expect(page.locator('.composer-day li')).toHaveCount(3);
  await writePicture('course', page);
}

async function joinAndType(page: Page, link: string, name: string, lines: string[]): Promise<void> {
  const student = new Student(page);
  await page.goto(link);
  await page.getByRole('dialog').getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
  await page.locator('[data-activity="lab first-cluster"]').click();

  await page.locator('.terminal-panel').first().waitFor();
  await student.focusTerminal('node1');
  for (const line of lines) await student.type(line, 'node1');
}

async function changeGrade(page: Page, name: string): Promise<void> {
  await button(page, name).click();
  await page.getByRole('dialog').getByText('Your first cluster in a minute').click();
  await button(page, 'Change grade…').click();

  await page.getByRole('spinbutton').fill('6');
  await page.getByRole('checkbox', { name: 'Complete' }).check();
  await page.getByLabel('Reason').fill('Showed me the finished lab in class');
  await writePicture('change-grade', page.getByRole('dialog').last());
}

export function playLiveClass(page: Page, _language: Language, openPage: OpenPage): Promise<void> {
  return withClass(page, ['Mina Kim', 'Jun Lee', 'Sora Park'], async (link) => {
    await planCourse(page);
    await page.setViewportSize({ width: 1366, height: 620 });
    await show(page, 'Live');

    await joinAndType(await openPage(), link, 'Mina Kim', [SETUP, 'pcs property set stonith-enabled=false', ADDRESS]);
    const jun = await openPage();
    await joinAndType(jun, link, 'Jun Lee', [SETUP, ADDRESS.replace('ip=', 'address=')]);
    await button(jun, 'Raise hand').click();

    await expect(rowOf(page, 'Jun Lee')).toHaveAttribute('data-state', 'hand');
    await expect(rowOf(page, 'Jun Lee')).toContainText('1 / 6');
    await expect(rowOf(page, 'Mina Kim')).toContainText('2 / 6');
    await writePicture('live', page);

    await page.setViewportSize({ width: 1366, height: 500 });
    await show(page, 'Gradebook');
    await expect(rowOf(page, 'Mina Kim').locator('[data-lab="first-cluster"]')).toContainText('2 / 6');
    await writePicture('gradebook', page);

    await page.setViewportSize({ width: 1366, height: 768 });
    await changeGrade(page, 'Jun Lee');
  });
}

export function playExam(page: Page, language: Language, openPage: OpenPage): Promise<void> {
  const { title, student: name } = MIDTERM[language];
  const { newExam, open, settings } = examMessages[language];
  const { views, printIt, back } = classMessages[language];

  return withClass(page, [name], async () => {
    await show(page, views.exams);
    await button(page, newExam.heading).click();
    await page.getByLabel(newExam.title).fill(title);
    await page.getByLabel(settings.startCode).fill('green heron');
    await page.getByRole('region', { name: newExam.sample }).locator('summary').first().waitFor();
    // The instructors' guides are in English only.
    if (language === 'en') await writePicture('new-exam', page);

    await button(page, newExam.create).click();
    await button(page, accessMessages[language].print).click();
    await button(page, printIt).waitFor();
    const invitation = await page.getByRole('region', { name }).locator('code').innerText();
    await button(page, back).click();
    await button(page, open.title).click();
    await button(page.getByRole('dialog'), open.title).click();

    const student = await openPage();
    await student.setViewportSize({ width: 1000, height: 560 });
    await student.goto(invitation);
    await button(student, liveMessages[language].join).click();
    await student.locator('[data-activity]', { hasText: title }).click();
    await button(student, sittingMessages[language].begin).waitFor();
    await writePicture(localised('sitting', language), student);
  });
}

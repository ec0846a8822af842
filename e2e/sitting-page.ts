import { expect, type Page } from '@playwright/test';
import { secondsLeft } from './exam-lab';
import { button } from './live-class';
import type { Student } from './student';

export const API = '**/api/**';
export const PATIENT = { timeout: 120_000 };

export const expectText = (page: Page, text: string) => expect(page.locator('body')).toContainText(text, PATIENT);

/** In seconds on the test's own clock. */
export const deadlineOn = async (page: Page) => (await secondsLeft(page)) + performance.now() / 1000;

/** Within five seconds. */
export const expectDeadline = (page: Page, deadline: number) =>
  expect.poll(() => deadlineOn(page)).toBeCloseTo(deadline, -1);

export async function enter(student: Student, how?: string): Promise<void> {
  if (how) await button(student.page, how).click();
  await expect(student.page.locator('.lab-header .time-left')).toBeVisible(PATIENT);
  await student.focusTerminal('node1');
}

export async function finish(page: Page): Promise<void> {
  await button(page, 'Finish and grade').click();
  await button(page, 'Grade now').click();
  await expectText(page, 'You have finished the exam.');
}

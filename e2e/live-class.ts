import { writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import config from '../playwright.config';
import { Student } from './student';

/** Options that give loopback these host names. It is then no secure context, like a laptop's address in a classroom. */
export function classroomAt(hosts: string) {
  const launch = config.use?.launchOptions;
  const args = [
    ...(launch?.args ?? []),
    '--no-proxy-server',
    `--host-resolver-rules=MAP ${hosts} 127.0.0.1`,
    // A worker whose script a test has replaced counts as public, and Chromium would keep it from its own server.
    '--ip-address-space-overrides=127.0.0.1:0=public',
  ];
  return { actionTimeout: 60_000, launchOptions: { ...launch, args } };
}

const goal = (file: string) => `
  - id: ${file}
    text: Create the file ${file}
    checks: [{probe: {machine: node1, run: test -f /root/${file}}, otherwise: There is no ${file} yet.}]`;
export const LAB = {
  'lab.yaml': `id: two-files\ntitle: Two files\nworld: ready\nmachines: [node1]\ngoals:${goal('one')}${goal('two')}\n`,
  'en.md': 'Create two files.\n',
  'ko.md': '파일 두 개를 만드십시오.\n',
  'solution.sh': 'node1# touch one two\n',
};

export const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
export const show = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).click();
export const rowOf = (page: Page, name: string) => page.locator(`tr[data-student="${name}"]`);

export function saved(name: string, content: string | Uint8Array): string {
  writeFileSync(test.info().outputPath(name), content);
  return test.info().outputPath(name);
}

export async function choose(page: Page, name: string, path: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, name).first().click()]);
  await chooser.setFiles(path);
}

/** Waits until the student is in the class, and opens `LAB` from its course. */
export async function openLab(page: Page): Promise<Student> {
  // A returning student's work is replayed first.
  await expect(page.locator('.class-bar')).toBeVisible({ timeout: 120_000 });
  await page.locator('.syllabus').getByText('Two files').last().click();
  await expect(page.locator('[data-goal="one"]')).toBeVisible();
  const student = new Student(page);
  await student.focusTerminal('node1');
  return student;
}

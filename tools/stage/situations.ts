/*
 * `node tools/run.mjs tools/stage/situations.ts FILE FOLDER [NAME…]`: types each situation of a YAML file into the built
 * page, and saves the stage as FOLDER/NAME.png and the terminals' text as FOLDER/NAME.txt.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Browser, chromium, expect, type Page } from '@playwright/test';
import { preview } from 'vite';
import { parse } from 'yaml';
import { z } from 'zod';
import { Student } from '../../e2e/student';
import { findChromium, findHeadlessShell } from '../browsers.mjs';

const situationSchema = z.strictObject({
  name: z.string().regex(/^[\w-]+$/),
  /** What follows `#` in the page's address. Without it, the situation continues the one before. */
  open: z.string().optional(),
  language: z.enum(['en', 'ko']).default('en'),
  theme: z.enum(['light', 'dark']).default('light'),
  /** Lines of the form `MACHINE# COMMAND`. */
  type: z.string().default(''),
  subject: z.enum(['cluster', 'fencing', 'storage', 'hypervisor']).optional(),
  /** What to reboot in the copy: a machine, or `guests`. */
  reboot: z.string().optional(),
  frame: z.enum(['stage', 'page', 'phone']).default('stage'),
});

type Situation = z.infer<typeof situationSchema>;

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 780 };
const PATIENCE_MS = 60_000;
/** For the last view and the parts that load on demand. */
const DRAW_MS = 1200;
/** A shell's prompt, targetcli's, or a question. */
const PROMPT = /([#$>?]|(assword|sername)[^\n]*:|\]:)\s*$/;

async function open(browser: Browser, baseURL: string | undefined, situation: Situation): Promise<Student> {
  const page = await browser.newPage({ baseURL, viewport: LAPTOP, reducedMotion: 'reduce', serviceWorkers: 'block' });
  page.setDefaultTimeout(PATIENCE_MS);
  page.on('pageerror', (error) => console.error(`${situation.name}: ${error.message}`));
  const student = new Student(page);
  await student.chooseSettings(situation.language, situation.theme, true);
  await page.goto(`./#${situation.open}`);
  await page.locator('.drawing, .diagram').first().waitFor();
  return student;
}

/** Returns what the terminal printed. */
async function typeLine(student: Student, line: string): Promise<string> {
  const [, machine, command] = /^([\w.-]+)# ?(.*)$/.exec(line) ?? [];
  if (machine === undefined || command === undefined) throw new Error(`expected "MACHINE# COMMAND": ${line}`);
  const { page } = student;
  const promptAfter = (length: number) =>
    expect
      .poll(async () => (await student.screen(machine)).slice(length), { timeout: PATIENCE_MS, intervals: [100] })
      .toMatch(PROMPT);

  const panel = page.locator(`.terminal-panel[data-machine="${machine}"]`);
  if (!(await panel.isVisible())) await page.locator(`[role=tab] [data-machine="${machine}"]`).click();
  await promptAfter(0);
  await panel.locator('.xterm-helper-textarea').focus();

  const { length } = await student.screen(machine);
  await page.keyboard.insertText(command);
  await page.keyboard.press('Enter');
  await promptAfter(length);
  return `${machine}#${(await student.screen(machine)).slice(length)}\n`;
}

async function saveFrame(page: Page, { subject, reboot, frame }: Situation, path: string): Promise<void> {
  if (frame === 'phone') {
    await page.setViewportSize(PHONE);
    await page.locator('.small-switch button', { hasText: /Topology|구성도/ }).click();
  }
  // The cluster has no button while it is the only subject.
  const button = page.locator(`.stage-bar [data-subject=${subject}]`);
  if (subject && (subject !== 'cluster' || (await button.isVisible()))) await button.click();
  if (reboot) {
    await page.locator('.reboot-switch').click();
    await page.locator('.reboot-note select').selectOption(reboot === 'guests' ? '' : reboot);
    await page.locator('.is-copy, [data-copy=failed]').waitFor();
  }
  await page.locator('.drawing, .diagram').first().waitFor();
  await page.waitForTimeout(DRAW_MS);
  await page.locator('.topology-head [aria-busy=false]').waitFor();
  await page.locator('.diagram-box[aria-busy=true]').waitFor({ state: 'detached' });
  await (frame === 'stage' ? page.locator('.topology-panel') : page).screenshot({ path });

  if (reboot) await page.locator('.reboot-switch').click();
  await page.setViewportSize(LAPTOP);
}

const [file, folder, ...names] = process.argv.slice(2);
if (file === undefined || folder === undefined) throw new Error('Usage: situations.ts FILE FOLDER [NAME…]');
const situations = z.array(situationSchema).parse(parse(readFileSync(file, 'utf8')));
mkdirSync(folder, { recursive: true });

const server = await preview({ configFile: false, preview: { host: '127.0.0.1', port: 0 } });
const browser = await chromium.launch({
  executablePath: findHeadlessShell() ?? findChromium(),
  args: ['--no-sandbox'],
});
try {
  let student: Student | undefined;
  for (const situation of situations.filter(({ name }) => names.length === 0 || names.includes(name))) {
    let transcript = '';
    try {
      if (situation.open !== undefined) {
        await student?.page.close();
        student = await open(browser, server.resolvedUrls?.local[0], situation);
      }
      if (!student) throw new Error('the first situation needs "open"');
      for (const line of situation.type.split('\n').filter(Boolean)) transcript += await typeLine(student, line);
      await saveFrame(student.page, situation, join(folder, `${situation.name}.png`));
      console.log(situation.name);
    } catch (error) {
      console.error(`${situation.name} failed: ${error}`);
      process.exitCode = 1;
    }
    writeFileSync(join(folder, `${situation.name}.txt`), transcript);
  }
} finally {
  await browser.close();
  await server.close();
}

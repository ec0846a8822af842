import { expect, type Page } from '@playwright/test';
import { Student } from '../../../e2e/student';
import type { Film, Frame } from './film';

const REQUEST = 'curl 192.168.90.200';
const FAULT = 'virsh destroy node1';
const KEYS_PER_FRAME = 3;
const TYPING_MS = 130;
const READING_MS = 1200;
const ENDING_MS = 3500;
const FRAME_MS = 250;
const FAILOVER_MS_MAX = 60_000;

/** A typed command cuts a node's power, and another node fences it and takes over its web server. */
export const failover: Film = {
  open: 'cluster=trio',
  preset: 'picture-first',
  viewport: { width: 1120, height: 630 },
  shoot,
};

async function shoot(page: Page): Promise<Frame[]> {
  const student = new Student(page);
  // Otherwise the time controls would appear during the film, and move the picture.
  await student.showTime();
  await page.getByRole('tab', { name: /^(Topology|구성도)$/ }).click();
  await student.focusTerminal('host');
  await page.mouse.move(0, 0);

  return [
    await still(page, READING_MS),
    ...(await typing(page, REQUEST)),
    await answerFrom('node1', student, READING_MS),
    ...(await typing(page, FAULT)),
    ...(await untilServedBy('node2', page)),
    ...(await typing(page, REQUEST)),
    await answerFrom('node2', student, ENDING_MS),
  ];
}

const still = async (page: Page, ms: number): Promise<Frame> => ({ png: await page.screenshot(), ms });

/** Types a line and presses Enter. */
async function typing(page: Page, line: string): Promise<Frame[]> {
  const frames: Frame[] = [];
  for (let at = 0; at < line.length; at += KEYS_PER_FRAME) {
    const end = at + KEYS_PER_FRAME;
    await page.keyboard.insertText(line.slice(at, end));
    await page.locator('.terminal-panel[data-machine="host"] .xterm-rows', { hasText: line.slice(0, end) }).waitFor();
    frames.push(await still(page, end < line.length ? TYPING_MS : READING_MS / 2));
  }
  await page.keyboard.press('Enter');
  return frames;
}

async function answerFrom(node: string, student: Student, ms: number): Promise<Frame> {
  await expect(student.page.locator('.terminal-panel[data-machine="host"]')).toContainText(`${node}.example.com`);
  await student.waitForPrompt('host');
  return still(student.page, ms);
}

/** Each frame is shown for as long as it took, so the failover plays at the speed at which users see it. */
async function untilServedBy(node: string, page: Page): Promise<Frame[]> {
  const served = page.locator('.topology-panel .client:not(.is-down) strong', { hasText: node });
  const deadline = Date.now() + FAILOVER_MS_MAX;
  const frames: Frame[] = [];
  while (!(await served.isVisible())) {
    const began = Date.now();
    if (began > deadline) throw new Error(`${node} did not take over`);
    const [png] = await Promise.all([page.screenshot(), page.waitForTimeout(FRAME_MS)]);
    frames.push({ png, ms: Date.now() - began });
  }
  return [...frames, await still(page, READING_MS)];
}

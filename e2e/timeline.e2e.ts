import { expect, type Page, test } from '@playwright/test';
import { Student } from './student';

/** Locates the "off" mark in a machine's tab. */
const off = (page: Page, machine: string) => page.getByRole('tab', { name: machine }).locator('.state-off');

test('back to before a fault, another way from there, and the same world in a fresh profile', async ({
  page,
  browser,
}) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await student.focusTerminal('node1');
  await student.type('echo one > /root/note', 'node1');
  // Let simulated time pass, because simultaneous events are shown together.
  await page.waitForTimeout(500);
  await page.getByRole('button', { name: 'Power of node3' }).click();
  await page.getByRole('menuitem', { name: 'Pull the plug' }).click();
  await student.focusTerminal('node1');
  await student.type('sleep 300; echo two > /root/note', 'node1');
  await expect(off(page, 'node3')).toHaveCount(1);

  // Go back in time with the mouse, then step to the command before the fault with the keyboard.
  await student.scrub(0.1);
  await expect(off(page, 'node3')).toHaveCount(0);
  await page.getByRole('slider', { name: 'Moment shown' }).press('End');
  await expect(off(page, 'node3')).toHaveCount(1);
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.timeline-event')).toContainText('lost power');
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.timeline-event')).toContainText('echo one > /root/note');
  await expect(off(page, 'node3')).toHaveCount(0);

  await page.getByRole('button', { name: 'Continue from here' }).click();
  await expect(page.locator('.lanes-other')).toBeVisible();
  await student.focusTerminal('node1');
  expect(await student.type('cat /root/note', 'node1')).toContain('one');
  const other = await student.shareRun(browser);
  await other.focusTerminal('node1');
  expect(await other.type('cat /root/note', 'node1')).toContain('one');
  await other.page.context().close();
});

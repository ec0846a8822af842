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
  await student.showTime();
  await page.getByRole('button', { name: 'Power of node3' }).click();
  await page.getByRole('menuitem', { name: 'Cut the power' }).click();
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

test.use({ hasTouch: true });

test('wheel, drag and pinch move the view, and a selected range filters the events', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'fence-race' });
  await student.focusTerminal('node1');
  for (const word of ['early', 'middle', 'late']) await student.type(`echo ${word}; sleep 300`, 'node1');
  await student.showTime();
  await page.getByRole('button', { name: 'Pause' }).click();
  const lanes = page.getByRole('slider', { name: 'Moment shown' });
  await lanes.press('0');
  await expect(page.locator('.mark-setup').first()).toBeVisible();
  await expect(page.locator('.lanes :is(.mark-failed, .mark-fault, .mark-fence)')).toHaveCount(0);

  const xOf = async (word: string) => {
    const box = await page
      .locator('.mark-command', { hasText: `echo ${word}` })
      .locator('.mark-back')
      .boundingBox();
    return (box?.x ?? Number.NaN) + 7;
  };
  const drag = async (from: number, to: number, y: number) => {
    await page.mouse.move(from, y);
    await page.mouse.down();
    await page.mouse.move(to, y, { steps: 3 });
    await page.mouse.up();
  };
  const [middle, late] = [await xOf('middle'), await xOf('late')];
  const y = ((await lanes.boundingBox())?.y ?? 0) + 20;
  await page.mouse.move(middle, y);
  await page.mouse.wheel(0, -200);
  await expect.poll(() => xOf('late')).toBeGreaterThan(late + 15);
  expect(Math.abs((await xOf('middle')) - middle)).toBeLessThan(3);
  // d3-zoom ends a wheel gesture 150 ms after its last turn, and with it a pinch that has begun in the meantime.
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 150)));
  await drag(middle + 20, middle + 40, y);
  await expect.poll(async () => Math.abs((await xOf('middle')) - middle - 20)).toBeLessThan(3);
  await expect(lanes).toHaveAttribute('aria-valuetext', /now/);
  await lanes.press('0');

  const touch = await page.context().newCDPSession(page);
  const fingers = (gap: number) => [-gap, gap].map((offset, id) => ({ id, x: middle + offset, y }));
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(40) });
  for (const gap of [50, 56])
    await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: fingers(gap) });
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect.poll(() => xOf('late')).toBeGreaterThan(late + 15);
  await lanes.press('0');

  await drag(middle - 15, middle + 15, ((await page.locator('.range-brush').boundingBox())?.y ?? 0) + 8);
  const commands = page.locator('.events [data-kind="command.typed"]');
  await expect(commands).toHaveText([/echo middle/]);
  await page.getByRole('button', { name: /Clear the selection/ }).click();
  await expect(commands).toHaveCount(0);

  await lanes.press('ArrowLeft');
  await lanes.press('ArrowLeft');
  await expect(page.locator('.timeline-event')).toContainText('echo middle');
  await lanes.press('[');
  await page.locator('.timeline-panel').getByRole('button', { name: 'Show as a list' }).click();
  await expect(commands).toHaveText([/echo middle/, /echo late/]);
});

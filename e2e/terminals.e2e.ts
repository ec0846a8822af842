import { expect, type Page, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, actionTimeout: 30_000 });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const shown = (page: Page) => page.locator('.terminal-panel:visible');
const keysOf = (page: Page, machine: string, number = 1) =>
  page.locator(`.terminal-panel[data-machine="${machine}"][data-number="${number}"] .xterm-helper-textarea`);

async function enter(page: Page, line: string): Promise<void> {
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
}

test('a machine has several terminals, which are split, maximized, kept and closed', async ({ page }, info) => {
  const student = new Student(page);
  await student.open('en', { address: './#cluster=fencing' });
  await expect(page.locator('.lab-panel')).toHaveCount(0);
  await student.focusTerminal('node4');
  await enter(page, 'crm_mon');

  await button(page, 'New terminal, or split').click();
  await page.getByRole('menuitem', { name: 'New terminal below' }).click();
  await expect(keysOf(page, 'node4', 2)).toBeFocused();
  await enter(page, 'echo $((6 * 7)); sleep 9999');
  await expect.poll(() => student.screen('node4', 2)).toContain('\n42');
  expect(await student.screen('node4')).toContain('Node List');
  await expect(shown(page)).toHaveCount(2);
  await page.screenshot({ path: info.outputPath('split.png') });
  expect(await accessibilityProblems(page)).toEqual([]);

  await test.step('maximizing', async () => {
    await page.keyboard.press('Alt+Enter');
    await expect(shown(page)).toHaveCount(1);
    await expect.poll(() => student.columns()).toBeGreaterThan(180);
    await expect(keysOf(page, 'node4', 2)).toBeFocused();
    await button(page, 'Restore the terminal').click();
    await expect(shown(page)).toHaveCount(2);
    await expect(page.locator('.topology-panel')).toBeVisible();
  });

  await test.step('a split by drag, and back by keyboard', async () => {
    const { width = 0 } = (await shown(page).first().boundingBox()) ?? {};
    const targetPosition = { x: width - 40, y: 100 };
    await tab(page, 'node2').dragTo(page.locator('.terminal-panes'), { targetPosition, steps: 5 });
    await expect(shown(page)).toHaveCount(3);
    await page.screenshot({ path: info.outputPath('dragged.png') });
    await page.keyboard.press('Alt+2');
    await expect(keysOf(page, 'node2')).toBeFocused();
    await page.keyboard.press('Alt+Shift+ArrowUp');
    await expect(shown(page)).toHaveCount(2);
    await expect(keysOf(page, 'node2')).toBeFocused();
  });

  await test.step('a reload', async () => {
    await student.waitUntilSaved();
    await page.reload();
    await expect(shown(page)).toHaveCount(2);
    await expect.poll(() => student.screen('node4', 2)).toMatch(/\n42\n.*#$/s);
  });

  await test.step('closing ends what runs there', async () => {
    await keysOf(page, 'node4', 2).focus();
    await enter(page, 'tail -f /etc/hostname');
    await tab(page, 'node4').click();
    await expect(keysOf(page, 'node4')).toBeFocused();
    await student.waitForPrompt('node4');
    const tails = () => student.type('pgrep -c tail', 'node4');
    expect(await tails()).toMatch(/^1$/m);
    await tab(page, 'node4 · 2').locator('.flexlayout__tab_button_trailing').click();
    await expect(shown(page)).toHaveCount(1);
    await expect(keysOf(page, 'node4')).toBeFocused();
    expect(await tails()).toMatch(/^0$/m);

    await page.keyboard.press('Alt+n');
    await expect.poll(() => student.screen('node4', 2)).toBe('[root@node4 ~]#');
  });
});

test('keys typed on several reach each machine, spare a watcher, and are undone at once', async ({
  page,
  browser,
}, info) => {
  const student = new Student(page);
  const nodes = [
    ['node1', 2],
    ['node2', 1],
    ['node3', 1],
  ] as const;
  const expectOnAll = async (text: (machine: string) => string) => {
    for (const [machine, number] of nodes)
      await expect.poll(() => student.screen(machine, number)).toContain(text(machine));
  };
  await student.open('en', { address: './#cluster=trio' });
  await student.focusTerminal('node2');
  await page.keyboard.type('half a line');
  await student.focusTerminal('node1');
  await enter(page, 'crm_mon');
  await expect.poll(() => student.screen('node1')).toContain('Node List');

  await page.keyboard.press('Alt+s');
  await expect(button(page, 'Start')).toBeFocused();
  await page.screenshot({ path: info.outputPath('choosing.png') });
  await page.keyboard.press('Enter');
  await expect(page.locator('.several-bar')).toContainText('Typing on node1, node2 and node3');
  await expect(shown(page)).toHaveCount(4);
  await expect(keysOf(page, 'node1', 2)).toBeFocused();

  await enter(page, 'hostname -s | tee /root/name');
  await expectOnAll((machine) => `/root/name\n${machine}\n`);
  expect(await student.screen('node1')).toContain('Node List');
  await page.screenshot({ path: info.outputPath('several.png') });
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.keyboard.press('Control+Shift+z');
  await expectOnAll(() => 'Undone');
  await enter(page, 'ls /root/name || touch /root/again');
  await expectOnAll(() => 'No such file');

  await button(page, 'Stop').click();
  await expect(shown(page)).toHaveCount(1);
  await student.focusTerminal('node2');
  await student.type('echo alone', 'node2');
  expect(await student.screen('node3')).not.toContain('alone');
  await student.shareRun(browser);
});

test('the bar of Type on several is in sight, and panes without a terminal take no room', async ({ page }, info) => {
  const student = new Student(page);
  const panes = page.locator('.terminal-panes [role=tablist]');
  const start = async () => {
    await page.keyboard.press('Alt+s');
    await button(page, 'Start').click();
    await expect(page.locator('.several-bar')).toBeVisible();
  };
  await page.setViewportSize({ width: 1280, height: 720 });
  await student.open('en', { address: './#cluster=fencing' });
  await student.focusTerminal('node1');
  await start();
  await page.screenshot({ path: info.outputPath('alone.png') });
  await button(page, 'Stop').click();
  await expect(shown(page)).toHaveCount(1);

  await button(page, 'Menu').click();
  await page.getByRole('menuitemradio', { name: 'Presenter mode' }).click();
  await student.focusTerminal('node4');
  await button(page, 'New terminal, or split').click();
  await page.getByRole('menuitem', { name: 'New terminal below' }).click();
  await expect.poll(() => student.screen('node4', 2)).toContain('#');
  await enter(page, 'crm_mon');
  await student.focusTerminal('node1');
  await start();
  await expect(panes).toHaveCount(1);
  await expect(shown(page)).toHaveCount(5);
  await expect(page.locator('.several [data-machine=node2] .xterm-rows > *')).toHaveCount(4);
  await page.screenshot({ path: info.outputPath('watcher.png') });
  await button(page, 'Stop').click();
  await expect(panes).toHaveCount(2);
  await expect(keysOf(page, 'node1')).toBeFocused();

  await start();
  await page.reload();
  await expect(panes).toHaveCount(2);
  await button(page, 'Leave').click();
  await page.reload();
  await expect(panes).toHaveCount(2);
  await expect(page.locator('.presenter')).toHaveCount(0);
});

test('the terminal of a machine that is off tells of every Undo and Redo', async ({ page }) => {
  const student = new Student(page);
  const notes = async () => (await student.screen('node1')).match(/^(Undone|Redone).*/gm);
  const undone = 'Undone (node1: power off). A new session has started.';
  await student.open('en', { address: './#cluster=trio' });
  await button(page, 'Faults').click();
  await button(page, 'Cut the power').click();
  await expect(page.locator('.fault-choices').getByRole('button', { name: 'Power on' })).toBeFocused();
  await expect(page.locator('.fault-preview')).not.toContainText('without a shutdown');

  await button(page, 'Undo').click();
  await expect.poll(notes).toEqual([undone]);
  await button(page, 'Redo').click();
  await expect.poll(notes).toEqual([undone, 'Redone (node1: power off).']);
  await button(page, 'Undo').click();
  await expect.poll(notes).toEqual([undone, 'Redone (node1: power off).', undone]);
});

test('a command that is typed for the user goes only to its own machine', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await button(page, 'Type on several').click();
  await button(page, 'Start').click();
  await student.waitForPrompt('node2');
  await button(page, 'Type it for me').first().click();
  await expect.poll(() => student.screen('node1')).toContain('pcs cluster setup');
  await page.keyboard.type(' #both');
  await expect.poll(() => student.screen('node2')).toContain('#both');
  expect(await student.screen('node2')).not.toContain('pcs');

  await page.goto('./#cluster=pair');
  await expect(page.locator('.several-bar')).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

  test('terminals are added and typed on together, and the top bar is easy to hit', async ({ page }, info) => {
    const student = new Student(page);
    const choose = async (item: string) => {
      await button(page, 'New terminal, or split').tap();
      await page.getByRole('menuitem', { name: item }).tap();
    };
    await student.open('en', { address: './#cluster=fencing' });
    await choose('New terminal');
    await expect(button(page, 'node1 · 2')).toHaveAttribute('aria-pressed', 'true');
    await choose('Close the terminal');
    await expect(button(page, 'node1')).toHaveAttribute('aria-pressed', 'true');

    await choose('Type on several');
    await page.getByRole('checkbox', { name: 'node4' }).uncheck();
    await button(page, 'Start').tap();
    await expect(keysOf(page, 'node1')).toBeFocused();
    await enter(page, 'touch /root/x; hostname -s');
    await expect.poll(() => student.screen('node3')).toContain('\nnode3\n');
    await expect(button(page, 'Undo')).toBeVisible();
    await page.screenshot({ path: info.outputPath('phone.png') });

    for (const target of await page.locator('.top-bar :is(a, button):visible').all()) {
      const { width = 0, height = 0 } = (await target.boundingBox()) ?? {};
      expect(Math.min(width, height)).toBeGreaterThanOrEqual(44);
      await expect(target).toBeInViewport({ ratio: 1 });
    }
  });
});

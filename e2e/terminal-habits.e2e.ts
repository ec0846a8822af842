import { expect, type Page, test } from '@playwright/test';
import { axeOf } from './axe';
import { Student } from './student';

async function openTerminal(page: Page): Promise<Student> {
  const student = new Student(page);
  await student.open('en');
  await student.focusTerminal('node1');
  return student;
}

const copy = (page: Page, text: string) => page.evaluate((copied) => navigator.clipboard.writeText(copied), text);

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test('Undo has a Redo, and a watcher goes on through both', { tag: '@everyday' }, async ({ page }) => {
  const student = await openTerminal(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const [undo, redo] = [button('Undo'), button('Redo')];
  await student.type('cd /etc; echo changed > note', 'node1');
  await page.keyboard.type('watch -t cat note\n');
  await expect.poll(() => student.screen('node1')).toBe('changed');
  await expect(redo).toBeDisabled();

  await undo.click();
  await expect.poll(() => student.screen('node1')).toBe('cat: note: No such file or directory');
  await expect(undo).toBeDisabled();
  await expect(redo).toHaveAttribute('title', 'Redo: node1# cd /etc; echo changed > note (Ctrl+Shift+Y)');
  await page.keyboard.press('Control+Shift+Y');
  await expect.poll(() => student.screen('node1')).toBe('changed');

  await page.locator('.terminal-panel[data-machine="node1"]').click();
  await page.keyboard.press('Control+C');
  await expect.poll(() => student.screen('node1')).toMatch(/Redone \(node1# cd \/etc.*\n.* etc\]#$/);

  await page.keyboard.press('Control+Shift+Z');
  await expect(redo).toBeEnabled();
  await student.waitUntilSaved();
  await page.reload();
  await redo.click();
  await expect(undo).toBeEnabled();
  expect(await student.type('cat /etc/note', 'node1')).toContain('changed');
});

test('the scrollback can be searched', async ({ page }) => {
  const student = await openTerminal(page);
  await student.type('seq 300 | sed s/^/line/', 'node1');
  await page.keyboard.press('Control+Shift+F');
  const search = page.getByRole('search', { name: 'Find in the terminal' });
  await expect(search.getByRole('textbox')).toBeFocused();

  await page.keyboard.type('line29');
  await expect(search.getByRole('status')).toHaveText('11 of 11');
  await page.keyboard.press('Shift+Enter');
  await expect(search.getByRole('status')).toHaveText('1 of 11');
  await expect(page.locator('.xterm-rows').getByText('line30', { exact: true })).toBeVisible();
  expect((await axeOf(page).include('.terminal-search').analyze()).violations).toEqual([]);
  await page.keyboard.type('x');
  await expect(search.getByRole('status')).toHaveText('No results');

  await page.keyboard.press('Escape');
  await expect(search).toBeHidden();
  await page.keyboard.type('echo back\n');
  await expect.poll(() => student.screen('node1')).toMatch(/\nback\n/);
});

test('Ctrl+V pastes a block without its prompts, and is a key of vi', async ({ page }) => {
  const student = await openTerminal(page);
  await copy(page, 'node4# echo ab > list\nnode4# echo cd >> list\n');
  await page.keyboard.press('Control+V');
  await expect.poll(() => student.screen('node1')).toMatch(/\]# echo ab > list\necho cd >> list$/);
  await page.keyboard.press('Enter');
  await student.waitForPrompt('node1');

  await copy(page, 'pasted');
  await page.keyboard.type('vi list\n');
  await expect.poll(() => student.screen('node1')).toMatch(/^ab\ncd\n~/);
  await page.keyboard.press('Control+V');
  await page.keyboard.type('jdi');
  await page.keyboard.press('Control+Shift+V');
  await expect.poll(() => student.screen('node1')).toMatch(/^pastedb\nd\n~/);
});

test('Ctrl+W erases a word, and the tab asks before it closes while Ctrl is down', async ({ page }) => {
  const student = await openTerminal(page);
  const wouldAsk = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
  await page.keyboard.type('echo one two');
  await page.keyboard.press('Control+W');
  await expect.poll(() => student.screen('node1')).toMatch(/# echo one$/);
  await expect.poll(wouldAsk).toBe(false);

  // A browser that keeps Ctrl+W for itself shows the page only the first key.
  await page.keyboard.down('Control');
  expect(await wouldAsk()).toBe(true);
  await page.keyboard.up('Control');
  expect(await wouldAsk()).toBe(false);
});

import { expect, type Page, test } from '@playwright/test';
import { Student } from './student';

/** Reads the saved world in IndexedDB, or replaces it with `text`. */
function savedWorld(page: Page, text?: string): Promise<string | null> {
  return page.evaluate(
    (value) =>
      new Promise<string | null>((resolve, reject) => {
        const opening = indexedDB.open('quorate');
        opening.onerror = () => reject(opening.error);
        opening.onsuccess = () => {
          const worlds = opening.result
            .transaction('worlds', value === undefined ? 'readonly' : 'readwrite')
            .objectStore('worlds');
          const request = value === undefined ? worlds.get('current') : worlds.put(value, 'current');
          request.onsuccess = () => {
            opening.result.close();
            resolve(typeof request.result === 'string' && value === undefined ? request.result : null);
          };
        };
      }),
    text,
  );
}

test('a reload goes on where it was', { tag: '@everyday' }, async ({ page }) => {
  const student = new Student(page);
  await student.open('en');
  await student.focusTerminal('node2');
  await student.type('echo kept > /root/kept', 'node2');
  await page.reload();
  await expect(page.locator('.terminal-panel[data-machine="node2"] .xterm-helper-textarea')).toBeFocused();
  await student.waitForPrompt('node2');
  expect(await student.type('cat /root/kept', 'node2')).toContain('kept');
});

test('a corrupted saved world is told, kept, and can be left behind', async ({ page }) => {
  const student = new Student(page);
  await student.open('en');
  await student.focusTerminal('node1');
  await student.type('touch /root/x', 'node1');
  await expect.poll(async () => (await savedWorld(page)) !== null).toBe(true);
  await page.goto('about:blank');
  await page.goto('./favicon.svg');
  await savedWorld(page, '{"format": 2, "machines": {"node1"');
  await page.goto('./');
  const dialog = page.getByRole('dialog', { name: 'The saved work cannot be read' });
  await expect(dialog).toBeVisible();
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Download the damaged data' }).click();
  expect((await download).suggestedFilename()).toMatch(/^quorate-broken-.*\.json$/);
  expect(await savedWorld(page)).toBe('{"format": 2, "machines": {"node1"');
  await dialog.getByRole('button', { name: 'Delete it and start over' }).click();
  await expect(dialog).toBeHidden();
  await student.waitForPrompt('node1');
  await expect.poll(async () => (await savedWorld(page))?.includes('"node4"')).toBe(true);
});

test('an exported world opens again', async ({ page }) => {
  const student = new Student(page);
  await student.open('en');
  await student.focusTerminal('node1');
  await student.type('echo travelled > /root/note', 'node1');
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitem', { name: 'Download a backup' }).click();
  const file = await (await downloading).path();
  await student.focusTerminal('node1');
  await student.type('rm -f /root/note', 'node1');
  const choosing = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitem', { name: 'Open a backup' }).click();
  await (await choosing).setFiles(file);
  await expect.poll(() => student.screen('node1')).toContain('Lab state restored');
  await student.focusTerminal('node1');
  expect(await student.type('cat /root/note', 'node1')).toContain('travelled');
});

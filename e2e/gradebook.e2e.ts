import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { checkResults, rowOf } from './class';

const released = (name: string) => readFileSync(`test/released/0.1.0/${name}`, 'utf8').trim();
const rows = (page: Page) => page.locator('tr[data-standing]');

async function reloadWhenSaved(page: Page): Promise<void> {
  await expect(page.locator('.class-saved')).toHaveAttribute('data-saving', 'saved');
  await page.reload();
}

async function paste(page: Page, text: string): Promise<void> {
  await page.getByLabel('Or paste result codes').fill(text);
  await page.locator('.class-codes button').click();
}

test('rows and their labs survive a reload and a second tab, until they are cleared', async ({ page, context }) => {
  await checkResults(page, released('monday.link.txt'), { 'monday.json': released('monday-full.result.json') });
  await expect(rowOf(page, 'monday.json')).toHaveAttribute('data-standing', 'passed');
  const graded = (await rowOf(page, 'monday.json').textContent()) ?? '';
  await reloadWhenSaved(page);
  expect(await rowOf(page, 'monday.json').textContent()).toBe(graded);

  const other = await context.newPage();
  await other.goto('./class.html');
  await paste(other, released('first-full.result.json'));
  await expect(rowOf(page, 'pasted')).toHaveAttribute('data-standing', 'refused');

  await test.step('a result follows to its own lab, and each tab returns to its table', async () => {
    await other.locator('.class-panel select').first().selectOption('first-cluster');
    await expect(rowOf(other, 'pasted')).toHaveAttribute('data-standing', 'passed');
    await reloadWhenSaved(other);
    await reloadWhenSaved(page);
    await expect(rows(page)).toHaveText([graded]);
    await expect(rows(other)).toHaveAttribute('data-source', 'pasted');
  });

  await other.getByRole('button', { name: 'Clear', exact: true }).click();
  await other.getByRole('dialog').getByRole('button', { name: 'Clear' }).click();
  await reloadWhenSaved(other);
  await expect(rows(other)).toHaveText([graded]);
  await other.getByRole('button', { name: 'Delete all results' }).click();
  await other.getByRole('dialog').getByRole('button', { name: 'Delete all results' }).click();
  await expect(rows(page)).toHaveCount(0);
  await page.reload();
  await expect(page.locator('.class-empty')).toContainText('Choose the lab, then drop');
});

test('refused storage is reported, and the rows are saved once it works', async ({ page }) => {
  await page.addInitScript(() => {
    const open = indexedDB.open.bind(indexedDB);
    indexedDB.open = (...params) => {
      if (window.name !== 'allowed') throw new DOMException('denied', 'SecurityError');
      return open(...params);
    };
  });
  await checkResults(page, '#lab=first-cluster', { 'essay.txt': 'My essay' });
  await expect(page.getByRole('alert')).toContainText('Not saved');
  await page.evaluate(() => {
    window.name = 'allowed';
  });
  await reloadWhenSaved(page);
  await expect(rows(page)).toHaveCount(1);
});

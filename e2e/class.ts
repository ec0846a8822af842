import { readFile } from 'node:fs/promises';
import { expect, type Locator, type Page } from '@playwright/test';
import { sealed } from '../src/engine/class/result';

/** Helpers for handing in and checking results. They work in both languages. */

export async function openBySearch(page: Page, item: RegExp): Promise<void> {
  await page.locator('.top-bar .palette-button').click();
  await page.getByRole('option', { name: item }).first().click();
}

export async function downloaded(button: Locator): Promise<Buffer> {
  const [download] = await Promise.all([button.page().waitForEvent('download'), button.click()]);
  return readFile(await download.path());
}

/** Hands in a result on the student page and returns the saved file's text and the result code. */
export async function handIn(page: Page, name?: string): Promise<{ file: string; code: string }> {
  await openBySearch(page, /Hand in|결과 제출/);
  const panel = page.locator('.hand-in');
  if (name !== undefined) await panel.locator('input').fill(name);
  await panel.locator('input').press('Enter');
  const file = await downloaded(panel.locator('.hand-in-save'));
  return { file: file.toString(), code: await panel.locator('textarea').inputValue() };
}

/** Returns a copy of a result that claims the same verdicts but has an empty input log. */
export function tamper(file: string): string {
  const result = JSON.parse(file);
  for (const leg of result.run.legs) Object.assign(leg, { log: [], steps: undefined });
  return JSON.stringify(sealed(result));
}

export const rowOf = (page: Page, fileName: string): Locator => page.locator(`tr[data-source="${fileName}"]`);

/** Opens the class page for a lab link, uploads the files and waits until all of them are checked. */
export async function checkResults(
  page: Page,
  labLink: string,
  files: Record<string, string>,
  rows = Object.keys(files).length,
): Promise<void> {
  await page.goto('./class.html');
  await page.locator('input[name="link"]').fill(labLink);
  await page.keyboard.press('Enter');
  const chosen = Object.entries(files).map(([name, text]) => ({
    name,
    mimeType: 'application/json',
    buffer: Buffer.from(text),
  }));
  await page.locator('input[name="results"]').setInputFiles(chosen);
  await expect(page.locator('tr[data-standing]:not([data-standing="waiting"])')).toHaveCount(rows, {
    timeout: 90_000,
  });
}

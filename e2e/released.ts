// What the tests of earlier releases' stored work have in common.

import { expect as baseExpect, type Page } from '@playwright/test';
import type { Verdicts } from '../test/released/stored';
import { LabColumn } from './lab-column';

/** Stored work is replayed before it shows, which takes minutes on a busy machine. */
export const PATIENCE_MS = 180_000;

export const expect = baseExpect.configure({ timeout: PATIENCE_MS });

/** A release's lists have that release's words. These are today's. */
const REWORDED_TEXTS = new Map([
  ['The exercises of the 2025 edition', 'The labs of the 2025 edition'],
  ['Of 40 confirmed orders', '40 orders were confirmed'],
  ['13 lost', '13 are lost'],
  ['The check passes without this step.', 'The goal was met before this line.'],
]);

/** Of each release, the specimens that `needsPage`, or else its first. The tests in test/released check all of them. */
export function ofEachRelease<Specimen extends { folder: string }>(
  specimens: readonly Specimen[],
  needsPage: (specimen: Specimen) => boolean,
): Specimen[] {
  return [...new Set(specimens.map(({ folder }) => folder))].flatMap((release) => {
    const own = specimens.filter(({ folder }) => folder === release);
    return own.some(needsPage) ? own.filter(needsPage) : own.slice(0, 1);
  });
}

export async function expectTexts(page: Page, texts: readonly string[] = []): Promise<void> {
  const shownOrBehindOverview = async (wanted: string) => {
    const column = new LabColumn(page);
    // Read first, or a result that has just appeared would seem to hide its own text.
    const isBehindResult = (await column.root.allTextContents()).join(' ').replace(/\s+/g, ' ').includes(wanted);

    // The overview may have been left while the page was still loading.
    const overviews = await page.locator('.overview').allTextContents();
    const shown = [await page.locator('body').innerText(), ...overviews].join(' ').replace(/\s+/g, ' ');
    if (shown.includes(wanted)) return shown;

    // Earlier releases showed a step together with the overview, the result and the other steps' titles.
    // A result may still be looking for its cause.
    if (!isBehindResult && (await column.result.isVisible())) return shown;

    await column.showStep();
    return [shown, ...(await column.stepTitles())].join(' ');
  };

  for (const text of texts) {
    const wanted = REWORDED_TEXTS.get(text) ?? text;
    await expect.poll(() => shownOrBehindOverview(wanted)).toContain(wanted);
  }
}

/** Goals that a later release has added to the lab don't matter. */
export async function expectVerdicts(page: Page, verdicts: Verdicts = {}): Promise<void> {
  const shown = () =>
    page
      .locator('[data-goal]')
      .evaluateAll((goals) => Object.fromEntries(goals.map(({ dataset }) => [dataset.goal, dataset.verdict])));
  const wanted = Object.entries(verdicts).map(([id, verdict]) => [id, verdict ?? expect.any(String)]);
  await expect.poll(shown).toMatchObject(Object.fromEntries(wanted));
  await expect(page.getByText(/can’t be played/)).toHaveCount(0);
}

interface Database {
  readonly name: string;
  readonly version?: number;
  /** A Uint8Array in a value is written as `{ $bytes: BASE64 }`. */
  readonly stores: Record<string, Record<string, unknown>>;
}

interface BrowserStorage {
  readonly local?: Record<string, string>;
  readonly databases?: readonly Database[];
  /** Short for `databases` with one entry. */
  readonly idb?: Database;
  /** The studio's drafts. */
  readonly drafts?: readonly object[];
}

/** Fills a new profile before any of our pages has run. `json` is a BrowserStorage, which is faster to send as text. */
export async function restoreStorage(page: Page, json: string): Promise<void> {
  await page.goto('favicon.svg');
  await page.evaluate(async (text) => {
    const withBytes = (_key: string, value: { $bytes?: string } | null) =>
      value?.$bytes ? Uint8Array.fromBase64(value.$bytes) : value;
    const { local = {}, idb, databases = idb ? [idb] : [], drafts }: BrowserStorage = JSON.parse(text, withBytes);

    const create = (name: string, version: number, fill: (database: IDBDatabase) => void) =>
      new Promise((resolve, reject) => {
        const request = indexedDB.open(name, version);
        request.onupgradeneeded = () => fill(request.result);
        request.onsuccess = () => resolve(request.result.close());
        request.onerror = () => reject(request.error);
      });

    for (const [key, value] of Object.entries(local)) localStorage.setItem(key, value);
    for (const stored of databases)
      await create(stored.name, stored.version ?? 1, (database) => {
        for (const [name, entries] of Object.entries(stored.stores)) {
          const store = database.createObjectStore(name);
          for (const [key, value] of Object.entries(entries)) store.put(value, key);
        }
      });
    if (drafts)
      await create('quorate-studio', 1, (database) => {
        const store = database.createObjectStore('drafts', { keyPath: 'key' });
        for (const draft of drafts) store.put(draft);
      });
  }, json);
}

/** Picks a file in the dialog that an item of the open menu brings up. */
export async function chooseFile(page: Page, item: string | RegExp, path: string): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('menuitem', { name: item }).click();
  await (await chooser).setFiles(path);
}

import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { RECORD } from '../src/classroom/grades/keys';
import { classClient } from '../src/classroom/live/client';
import { checkResults, downloaded, rowOf } from './class';
import { startClassServer } from './class-server';
import { choose, saved, show } from './live-class';

const released = (name: string) => readFileSync(`test/released/0.1.0/${name}`, 'utf8').trim();
const GRADED = 'td[data-standing="passed"], td[data-standing="open"]';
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
  await checkResults(page, released('monday.link.txt'), { 'monday.json': released('monday-namesake.result.json') });
  await expect(rowOf(page, 'monday.json')).toHaveAttribute('data-standing', 'open');
  const graded = (await rowOf(page, 'monday.json').textContent()) ?? '';
  await reloadWhenSaved(page);
  expect(await rowOf(page, 'monday.json').textContent()).toBe(graded);

  const other = await context.newPage();
  await other.goto('./class.html');
  await paste(other, released('first-full.result.json'));
  await expect(rowOf(page, 'pasted')).toHaveAttribute('data-standing', 'refused');

  await test.step('a result follows to its own lab, and each tab returns to its table', async () => {
    await other.locator('.class-panel select').first().selectOption('first-cluster');
    await expect(rowOf(other, 'pasted')).toHaveAttribute('data-standing', 'passed', { timeout: 90_000 });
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

/** Replaces the stored grades with what 0.12 stored on a busy computer, and sets a limit that no replay can meet. */
function storeTimeRefusals(gradeRecordPrefix: string): Promise<unknown> {
  return new Promise((resolve) => {
    const opening = indexedDB.open('quorate-class');
    opening.onsuccess = () => {
      const transaction = opening.result.transaction('records', 'readwrite');
      transaction.oncomplete = resolve;
      const reading = transaction.objectStore('records').openCursor();
      reading.onsuccess = () => {
        const record = reading.result?.value;
        if (record?.lab) record.seconds = 0.001;
        if (record?.submission)
          Object.assign(record.submission, { verified: undefined, refused: { reason: 'time', about: '60 s' } });
        // That release kept no grade records, which would count in place of the refusal.
        if (record?.key?.startsWith(gradeRecordPrefix)) reading.result?.delete();
        else reading.result?.update(record);
        reading.result?.continue();
      };
    };
  });
}

test('results that ran out of time are pending, without points, until a retry grades them', async ({ page }) => {
  // One lab is the open one, and the other is graded in the background.
  await checkResults(page, released('monday.link.txt'), { 'monday.json': released('monday-namesake.result.json') });
  await page.getByRole('link', { name: 'Gradebook' }).click();
  await page.locator('input[name="work"]').setInputFiles('test/released/0.1.0/first-full.result.json');
  await expect(page.locator(GRADED)).toHaveCount(2, { timeout: 90_000 });
  await page.getByRole('link', { name: 'By lab' }).click();
  await expect(page.locator('.class-saved')).toHaveAttribute('data-saving', 'saved');
  await page.evaluate(storeTimeRefusals, RECORD);
  await page.reload();
  await page.getByRole('link', { name: 'Gradebook' }).click();

  await expect(page.locator('td[data-standing="pending"]')).toHaveCount(2);
  expect(String(await downloaded(page.getByRole('button', { name: 'CSV' })))).not.toMatch(/Refused|,0,/);
  await expect(async () => {
    const retry = page.getByRole('button', { name: 'Retry pending results' });
    if (await retry.isVisible()) await retry.click({ timeout: 5_000 });
    expect(await page.locator(GRADED).count()).toBe(2);
  }).toPass();
});

test('a backup has the results of a live class that the page has yet to read', async ({ page }) => {
  const server = await startClassServer(test.info().outputPath('class.db'));
  try {
    const { id, name, code } = await classClient(server.students, server.students.replace(/.*=/, '')).join('Ann');
    const texts = Array.from({ length: 25 }, (_, at) =>
      JSON.stringify({ quorate: 'result', name, sender: id, lab: `lab-${at}` }),
    );
    for (const text of texts) await classClient(server.students, code).handIn(text);
    // The workers that read results never get to them.
    await page.addInitScript(() => {
      Worker.prototype.postMessage = () => {};
    });
    await page.goto(server.instructor);
    await page.getByRole('link', { name: 'Gradebook' }).click();

    const backup = JSON.parse(String(await downloaded(page.getByRole('button', { name: 'Save backup' }))));
    expect(backup.results).toMatchObject(texts.map((text) => ({ text })));
  } finally {
    await server.kill();
  }
});

test('a new name under a known ID is the same student only if the instructor says so', async ({ page }) => {
  const importName = (name: string) => choose(page, 'Roster…', saved('roster.csv', `ID,Name\n3,${name}\n`));
  const questions: string[] = [];
  page.on('dialog', (dialog) => {
    questions.push(dialog.message());
    return questions.length === 1 ? dialog.accept() : dialog.dismiss();
  });
  await page.goto('class.html');
  await show(page, 'Gradebook');
  await importName('Kat');
  await expect(page.getByRole('row', { name: /Kat/ })).toBeVisible();

  await importName('Cat');
  await expect(page.getByRole('row', { name: /Cat/ })).toContainText('Formerly listed as Kat');

  await importName('Dan');
  await expect(page.getByRole('row', { name: /Dan/ })).not.toContainText('Formerly');
  expect(questions).toEqual([expect.stringContaining('Kat → Cat'), expect.stringContaining('Cat → Dan')]);
});

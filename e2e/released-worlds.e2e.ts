import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { type Page, test } from '@playwright/test';
import { storedWorlds, textOf, trimmed, type WorldFacts } from '../test/released/stored';
import {
  chooseFile,
  expect,
  expectTexts,
  expectVerdicts,
  ofEachRelease,
  PATIENCE_MS,
  restoreStorage,
} from './released';
import { Student } from './student';

test.describe.configure({ timeout: 3 * PATIENCE_MS });

function watchErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  page.on('console', (message) => {
    // The browser asks for this icon while the storage is being filled.
    if (message.type() === 'error' && !message.location().url.endsWith('/favicon.ico')) errors.push(message.text());
  });
  return errors;
}

async function outputOf(student: Student, machine: string, command: string): Promise<string> {
  await student.focusTerminal(machine);
  await student.page.keyboard.type('clear');
  // A screen with nothing but a prompt would look cleared before the command has run.
  await expect.poll(async () => (await student.screen(machine)).trim()).toMatch(/clear$/);
  await student.page.keyboard.press('Enter');
  await expect.poll(async () => (await student.screen(machine)).trim()).toMatch(/^.*[#$]$/);

  await student.type(command, machine, PATIENCE_MS);
  const lines = (await student.screen(machine)).split('\n');
  const typed = lines.findLastIndex((line) => line.includes(command.slice(0, 30)));
  return lines
    .slice(typed + 1, -1)
    .join('\n')
    .trimEnd();
}

/** One fact shows that the terminals reach the world. test/released/worlds.release.test.ts has the rest. */
async function expectIntact(student: Student, { facts, shows, goals }: WorldFacts): Promise<void> {
  const { page } = student;
  await expect(page.locator('[role=dialog], dialog[open]')).toHaveCount(0);
  for (const { node, cmd, out } of facts.slice(0, 1))
    expect(trimmed(await outputOf(student, node, cmd)), cmd).toBe(trimmed(out));

  // Some of the texts are among the picture's details.
  if (shows) await student.showDetails();
  await expectTexts(page, shows);
  await expect(page.locator('[data-goal][data-verdict=checking]')).toHaveCount(0);
  await expectVerdicts(page, goals);
}

for (const { name, stem, ...world } of ofEachRelease(storedWorlds(), ({ shows }) => shows !== undefined)) {
  test(`${name} opens from its file`, async ({ page }) => {
    const errors = watchErrors(page);
    const student = new Student(page);
    await student.open('en');
    await page.getByRole('button', { name: 'Menu' }).click();
    await chooseFile(page, 'Open a backup', `${stem}.json.gz`);
    if (world.machine) await page.getByRole('tab', { name: world.machine }).first().waitFor();
    else await expect.poll(() => student.screen('node1')).toContain('restored');

    await expectIntact(student, world);
    expect(errors).toEqual([]);
  });

  test(`${name} opens from the browser's storage`, async ({ page }) => {
    const errors = watchErrors(page);
    const student = new Student(page);
    const local = JSON.parse(readFileSync(`${stem}.localstorage.json`, 'utf8'));
    const idb = JSON.parse(gunzipSync(readFileSync(`${stem}.indexeddb.json.gz`)).toString());
    await restoreStorage(page, JSON.stringify({ local, idb }));
    await page.goto('./');
    await student.waitForPrompt(world.machine ?? 'node1', PATIENCE_MS);

    await expect(page.locator('html')).toHaveAttribute('lang', JSON.parse(local['quorate.settings']).state.language);
    await expectIntact(student, world);
    expect(errors).toEqual([]);
  });
}

test('1.2.0 editors: the journal has the last commands and the unsaved text', async ({ page }) => {
  const student = new Student(page);
  await restoreStorage(page, textOf('test/released/1.2.0', 'editors.storage.json.br'));
  await page.goto('./');
  await student.waitForPrompt('deb2', PATIENCE_MS);

  expect(await outputOf(student, 'deb2', 'cat memo.save')).toBe('unsaved in nano');
  expect(await outputOf(student, 'deb1', 'ls; cat log')).toBe('log\nfirst\nsecond');

  await page.keyboard.type('vi -r plan\n');
  await expect.poll(() => student.screen('deb1')).toContain('Press ENTER');
  await page.keyboard.press('Enter');
  await expect.poll(() => student.screen('deb1')).toContain('unsaved in vi');
});

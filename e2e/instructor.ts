import { expect, type Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { Student } from './student';

/** Page object for the studio, in English. */
export class Instructor {
  constructor(readonly page: Page) {}

  button(name: string | RegExp) {
    return this.page.getByRole('button', { name, exact: true });
  }

  panel(name: string) {
    return this.page.getByRole('region', { name, exact: true });
  }

  get editor() {
    return this.page.locator('.editor .view-lines');
  }

  async startDraft(): Promise<void> {
    await this.page.goto('./studio.html');
    await this.button(/^An empty lab/).click();
    await expect(this.editor).toContainText('id:');
  }

  step(number: number) {
    return this.page.getByRole('group', { name: `Step ${number}`, exact: true });
  }

  /** The row of the plan that has a step, with the buttons for its reading. */
  rowOf(number: number) {
    return this.page.locator('[data-doubted]').filter({ has: this.step(number) });
  }

  /** Confirms the nodes that the import has found, unless the test answers that question itself. */
  async paste(exercise: string, { confirms = true } = {}): Promise<void> {
    await this.page.goto('./studio.html');
    await this.button(/^Paste an exercise/).click();
    await this.page.getByLabel('The exercise').fill(exercise);
    await this.button('Import').click();
    if (!confirms) return;

    await this.waitForNotebook();
    await this.button('Confirm the machines').click();
  }

  /** Goes on to each of the named steps in turn. */
  async next(...steps: string[]): Promise<void> {
    for (const step of steps) await this.button(`Next: ${step}`).click();
  }

  /** Replaces a new lab's goals by goals that are met when their commands succeed on node1. */
  async writeGoals(commands: Readonly<Record<string, string>>): Promise<void> {
    const goals = Object.entries(commands).map(([id, run]) => ({
      id,
      text: { ko: id, en: id },
      succeeds: `node1# ${run}`,
    }));

    await this.append('lab.yaml', '');
    // Long goals wrap, so they are selected from above. A new lab has five lines before them.
    const [top, end] =
      process.platform === 'darwin' ? ['Meta+ArrowUp', 'Meta+ArrowDown'] : ['Control+Home', 'Control+End'];
    for (const key of [top, ...Array(5).fill('ArrowDown'), `Shift+${end}`]) await this.page.keyboard.press(key);
    await this.page.keyboard.insertText(`goals: ${JSON.stringify(goals)}`);
    await this.page.keyboard.press('Enter');
  }

  async waitForNotebook(): Promise<void> {
    await expect(this.page.locator('[data-stage]')).toHaveAttribute('data-stage', 'done', { timeout: 120_000 });
  }

  /** Imports a zip from the studio's start page. */
  async importZip(files: Readonly<Record<string, string>> | Buffer): Promise<void> {
    const buffer = Buffer.isBuffer(files)
      ? files
      : Buffer.from(zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)]))));
    const chooser = this.page.waitForEvent('filechooser');
    const choice = this.button('A zip or text file…');
    if (await choice.isHidden()) await this.page.getByText('Import files or a link').click();
    await choice.click();
    await (await chooser).setFiles({ name: 'lab.zip', mimeType: 'application/zip', buffer });
  }

  /** Types at the end of a file. */
  async append(file: string, text: string): Promise<void> {
    await this.page.getByRole('navigation', { name: 'Files' }).getByRole('button', { name: file }).click();
    await this.page.locator('.editor').click();
    await this.page.keyboard.press(process.platform === 'darwin' ? 'Meta+ArrowDown' : 'Control+End');
    await this.page.keyboard.type(text);
  }

  async type(machine: string, ...lines: string[]): Promise<void> {
    const terminal = new Student(this.page);
    await this.button(new RegExp(` ${machine}$`)).click();
    await terminal.focusTerminal(machine);
    for (const line of lines) await terminal.type(line, machine);
  }

  /** Runs the prover and returns whether the lab passed. */
  async prove(): Promise<boolean> {
    await this.button('Prove').click();
    const verdict = this.page.locator('[data-proof]');
    await expect(verdict).toHaveAttribute('data-proof', /holds|fails/, { timeout: 60_000 });
    return (await verdict.getAttribute('data-proof')) === 'holds';
  }

  async saveAs(format: string): Promise<void> {
    await this.button('Save as').click();
    await this.page.getByRole('menuitem', { name: format }).click();
  }

  async link({ withSolutions = false } = {}): Promise<string> {
    await this.saveAs('Link');
    if (withSolutions) await this.page.getByLabel('Student edition').uncheck();
    const link = await this.page.getByRole('textbox', { name: 'Link for students' }).inputValue();
    await this.page.keyboard.press('Escape');
    return link;
  }
}

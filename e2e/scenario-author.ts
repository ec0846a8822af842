import { expect, type Locator, type Page } from '@playwright/test';
import { scenarioMessages } from '../src/pages/studio/scenario/messages';
import type { StepName } from '../src/pages/studio/scenario/steps';
import { type Language, Student } from './student';

const SIMULATION_MS_MAX = 180_000;

/** Page object for the studio's six steps. */
export class ScenarioAuthor {
  readonly words: typeof scenarioMessages.en;
  readonly terminal: Student;

  constructor(
    readonly page: Page,
    language: Language = 'en',
  ) {
    this.words = scenarioMessages[language];
    this.terminal = new Student(page);
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** The lines in the side list. */
  lines(part: 'damage' | 'repair'): Locator {
    return this.page.getByRole('list', { name: this.words.recorded[part] }).getByRole('listitem');
  }

  async begin(cluster: string): Promise<void> {
    await this.page.goto('./studio.html');
    await this.button(this.words.begin).click();
    await this.button(new RegExp(`^${cluster}`)).click();
  }

  next(step: StepName): Promise<void> {
    return this.button(this.words.next(this.words.steps[step])).click();
  }

  /** Types into node1's terminal, which has the focus once the cluster is ready. */
  async type(...lines: string[]): Promise<void> {
    await expect(this.page.locator('.xterm-helper-textarea')).toBeFocused({ timeout: SIMULATION_MS_MAX });
    await this.terminal.waitForPrompt('node1');
    for (const line of lines) await this.terminal.type(line, 'node1');
  }

  waitForComparison(): Promise<void> {
    return this.button(this.words.addCheck).waitFor({ timeout: SIMULATION_MS_MAX });
  }

  async writeTicket(title: string, text: string): Promise<void> {
    await expect(this.page.getByLabel(this.words.title, { exact: true })).toBeFocused();
    await this.page.keyboard.insertText(title);
    await this.page.keyboard.press('Tab');
    await this.page.keyboard.insertText(text);
  }

  async expectProof(): Promise<void> {
    const verdict = this.page.locator('[data-step] [data-verdict]');
    await verdict.waitFor({ timeout: SIMULATION_MS_MAX });
    await expect(verdict).toHaveAttribute('data-verdict', 'holds');
  }
}

import { expect, type Locator, type Page } from '@playwright/test';

/** Page object for the workspace's left column, in either language. */
export class LabColumn {
  readonly root: Locator;
  /** The open step. */
  readonly step: Locator;
  readonly result: Locator;
  /** The hint, card or finding under the terminals. */
  readonly pane: Locator;
  readonly nextButton: Locator;
  readonly testButton: Locator;
  readonly backButton: Locator;

  constructor(readonly page: Page) {
    this.root = page.locator('.lab-panel');
    this.step = this.root.locator('.step[aria-current]');
    this.result = this.root.locator('.exam-result');
    this.pane = page.locator('.help-pane');
    this.nextButton = this.button(/^(Next|다음): /);
    this.testButton = this.button(/^(Test my cluster|내 클러스터 테스트)$/);
    this.backButton = this.button(/^(Back to the text|본문으로 돌아가기)$/);
  }

  button(name: string | RegExp): Locator {
    return this.root.getByRole('button', { name });
  }

  /** A tile of the test, by the start of its name. */
  tile(name: string): Locator {
    return this.result.locator(`.tile[aria-label^="${name}"]`);
  }

  goal(id: string): Locator {
    return this.root.locator(`[data-goal="${id}"]`);
  }

  /** Leaves the result, if that is shown. */
  async showText(): Promise<void> {
    if (await this.backButton.isVisible()) await this.backButton.click();
  }

  /** Leaves the result or the overview, if one of them is shown. */
  async showStep(): Promise<void> {
    await this.showText();
    if (await this.root.locator('.overview').isVisible()) await this.nextButton.click();
  }

  /** Counts from 1. */
  async openStep(number: number): Promise<void> {
    await this.#chooseFromSteps(new RegExp(`^${number}\\. `));
  }

  /** As the list of steps gives them. Empty if there are no steps. */
  async stepTitles(): Promise<string[]> {
    const progress = this.root.locator('.step-progress');
    if (!(await progress.isVisible())) return [];

    await progress.click();
    const items = this.page.getByRole('menu').locator('[role^="menuitem"]');
    await items.first().waitFor();
    const titles = await items.allInnerTexts();
    await this.page.keyboard.press('Escape');
    return titles;
  }

  async skipQuestion(): Promise<void> {
    await this.button(/^(Skip the question|질문 건너뛰기)$/).click();
  }

  /** Shows all steps at once, and with them the button of the test. */
  async showWholeText(): Promise<void> {
    await this.#chooseFromSteps(/^(Whole text|전체 보기)$/);
    await this.root.locator('.held-goals').evaluateAll((folds) => {
      for (const fold of folds) fold.setAttribute('open', '');
    });
  }

  async runTest(expected: 'passed' | 'failed'): Promise<void> {
    await this.testButton.click();
    await expect(this.result).toHaveAttribute('data-exam', expected, { timeout: 180_000 });
  }

  /** Nothing plays by itself, so this presses the first tile with a cross. */
  async watchFailure(): Promise<void> {
    await this.root.locator('.tile[data-state="failed"]').first().click();
    await expect(this.page.locator('.playback-bar')).toHaveAttribute('data-failed', 'true', { timeout: 120_000 });
  }

  /** Waits for the end of the search for a failure's cause. After a refused test, it may have to be asked for. */
  async findCause(): Promise<void> {
    const ask = this.page
      .getByRole('button', { name: /^(Find the cause|원인 찾기)$/ })
      .and(this.page.locator(':not([aria-expanded="true"])'));
    const answer = this.pane.locator('[data-test-cause="found"], [data-test-cause="none"]');

    await expect(async () => {
      if (await ask.first().isVisible()) await ask.first().click({ timeout: 2000 });
      await expect(answer).toBeVisible({ timeout: 2000 });
    }).toPass({ timeout: 120_000 });
  }

  async #chooseFromSteps(name: RegExp): Promise<void> {
    await this.showText();
    await this.root.locator('.step-progress').click();
    await this.page.getByRole('menuitem', { name }).click();
  }
}
